<#-- The index of the folder "licenses", which license-maven-plugin fills in. -->
Orca is under the Apache License 2.0. It comes with the libraries below, whose jars are unchanged.

The texts are beside this file:

- Apache-2.0.txt, EPL-2.0.txt and MPL-2.0.txt are the licences of those names. Where a library
  offers a choice of licences, Orca takes the first that is listed here.
- A folder named after a jar has the licences and notices that are in the jar.
- A folder named after a group, such as io.netty, has those that the group's jars lack.

Orca's own jars contain some work of others:

- orca-cli contains the scripts of Apache Maven Wrapper, unchanged, under the Apache License 2.0.
  Copyright The Apache Software Foundation (https://www.apache.org/).
- orca-http2 contains Netty: see io.netty.
- orca-http contains the Public Suffix List, unchanged, under the Mozilla Public License 2.0. Its
  source is effective_tld_names.dat in that jar, and at https://publicsuffix.org/list/.
- orca-maven-loader contains Maven Resolver and the libraries around it: see org.apache.maven.
- orca-redis-transport contains Lettuce, Netty and the other libraries that Lettuce needs: see
  io.lettuce.
- orca-shaded contains Jackson and FastCSV: see com.fasterxml.jackson.
- orca-report and each HTML report contain uPlot, with its MIT licence.
- orca-report and each HTML report with a flame graph contain d3-flame-graph and parts of d3, with
  their licences: Apache 2.0, ISC and BSD 3-Clause.

If Orca comes with a JVM, its licences are in jre/legal, and jre/release names its version.
<#list dependencyMap as entry>
<#assign library = entry.getKey()>

${library.artifactId}-${library.version}.jar
  group: ${library.groupId}
  licence: ${entry.getValue()?join(" or ")}
  source: https://repo.maven.apache.org/maven2/${library.groupId?replace(".", "/")}/${library.artifactId}/${library.version}/
</#list>
