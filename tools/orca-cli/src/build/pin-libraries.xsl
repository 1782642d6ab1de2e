<?xml version="1.0" encoding="UTF-8"?>
<!--
  Replaces a POM's dependencies with all the jars that they resolve to, so that Maven and Gradle use the versions
  that were tested. The flatten plugin's own mode for this brings back libraries that other modules exclude.
-->
<xsl:stylesheet version="1.0" xmlns="http://maven.apache.org/POM/4.0.0"
                xmlns:xsl="http://www.w3.org/1999/XSL/Transform"
                xmlns:pom="http://maven.apache.org/POM/4.0.0"
                xmlns:y="http://www.yworks.com/xml/graphml"
                exclude-result-prefixes="pom y">

  <xsl:template match="@* | node()">
    <xsl:copy>
      <xsl:apply-templates select="@* | node()"/>
    </xsl:copy>
  </xsl:template>

  <xsl:template match="/pom:project/pom:dependencies">
    <dependencies>
      <!-- The dependency tree, beside the POM. Each label is group:artifact:jar:version:scope. -->
      <xsl:for-each select="document('libraries.graphml', .)//y:NodeLabel">
        <xsl:variable name="version-and-scope" select="substring-after(., ':jar:')"/>
        <xsl:variable name="scope" select="substring-after($version-and-scope, ':')"/>
        <xsl:if test="$scope = 'compile' or $scope = 'runtime'">
          <xsl:text>&#10;    </xsl:text>
          <dependency>
            <groupId><xsl:value-of select="substring-before(., ':')"/></groupId>
            <artifactId><xsl:value-of select="substring-before(substring-after(., ':'), ':')"/></artifactId>
            <version><xsl:value-of select="substring-before($version-and-scope, ':')"/></version>
            <scope><xsl:value-of select="$scope"/></scope>
            <exclusions>
              <exclusion>
                <groupId>*</groupId>
                <artifactId>*</artifactId>
              </exclusion>
            </exclusions>
          </dependency>
        </xsl:if>
      </xsl:for-each>
      <xsl:text>&#10;  </xsl:text>
    </dependencies>
  </xsl:template>
</xsl:stylesheet>
