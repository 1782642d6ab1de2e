@echo off
rem Starts Orca on Windows. In a checkout, it first builds Orca if there is no build yet; after a
rem change of the sources, delete distribution\target.
rem   ORCA_JAVA_HOME  the JDK to use; else JAVA_HOME, if 25 or newer; else the one on the PATH
rem   ORCA_JAVA_OPTS  more options for the JVM
setlocal
for %%d in ("%~dp0.") do set "_root=%%~fd"

set "_jdk="
call :try_jdk "%_root%\jre"
call :try_jdk "%ORCA_JAVA_HOME%"
call :try_jdk "%JAVA_HOME%"
for %%d in ("%PATH:;=" "%") do call :try_jdk "%%~d\.."
if defined _jdk goto find_jars
echo orca: JDK 25 or newer is required. Install one, or set ORCA_JAVA_HOME to its directory.>&2
exit /b 3

:find_jars
set "_lib=%_root%\lib"
if not exist "%_root%\pom.xml" goto start
set "_lib=%_root%\distribution\target\lib"
if exist "%_lib%\.built" goto start
echo orca: building once with Maven (one to three minutes) ...>&2
setlocal
set "JAVA_HOME=%_jdk%"
set "_maven=%_root%\mvnw.cmd"
for %%m in (mvn.cmd mvn.exe) do if not "%%~$PATH:m"=="" call :try_maven "%%~$PATH:m"
call "%_maven%" -q -B -ntp -f "%_root%\pom.xml" -Dmaven.test.skip=true -pl distribution -am package >&2
endlocal
if exist "%_lib%\.built" goto start
echo orca: build failed.>&2
exit /b 1

:start
pushd "%_lib%"
for %%f in (orca-cli-*.jar) do set "_jar=%_lib%\%%f"
popd
rem The script "orca" explains these options.
set "_flags=-XX:MetaspaceSize=128m -XX:-OmitStackTraceInFastThrow -Dsun.misc.unsafe.memory.access=allow"
"%_jdk%\bin\java.exe" %_flags% %ORCA_JAVA_OPTS% -jar "%_jar%" %*
exit /b %errorlevel%

rem Sets _maven to the given program, unless that is older than Maven 3.10.
:try_maven
for /f "tokens=1-4 delims=. " %%a in ('call %1 -B -v') do if "%%a %%b %%c"=="Apache Maven 3" if %%d lss 10 exit /b
set "_maven=%~1"
exit /b

rem Sets _jdk to the given directory if that has Java 25 or newer, unless one has been found.
:try_jdk
if defined _jdk exit /b
if not exist "%~1\release" exit /b
if not exist "%~1\bin\javac.exe" exit /b
set "_version=0"
for /f "usebackq tokens=1,2 delims==.-" %%a in ("%~1\release") do if "%%a"=="JAVA_VERSION" set _version=%%b
set _version=%_version:"=%
if %_version% geq 25 set "_jdk=%~f1"
exit /b
