@echo off
rem The lab command for Windows; see the script `lab` for what it does and why.
setlocal enabledelayedexpansion
rem These variables may choose a second collector or a large initial heap. A JVM reads _JAVA_OPTIONS last, so that can undo both.
set "ours=-XX:-UseG1GC -XX:-UseParallelGC -XX:-UseZGC -XX:-UseShenandoahGC -XX:+UseSerialGC -Xms0"
if defined _JAVA_OPTIONS set "_JAVA_OPTIONS=!_JAVA_OPTIONS! %ours%"
if not defined _JAVA_OPTIONS if defined JAVA_TOOL_OPTIONS set "_JAVA_OPTIONS=%ours%"
if not defined _JAVA_OPTIONS if defined JDK_JAVA_OPTIONS set "_JAVA_OPTIONS=%ours%"
setlocal disabledelayedexpansion
set "root=%~dp0"
set "root=%root:~0,-1%"
set "command=%root%\labs\tools\lab-command"
set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java"
set flags=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC "-Dlab.root=%root%"

"%java%" %flags% -cp "%command%\target\lab-command.jar" brokerfromscratch.lab.UpToDate >nul 2>nul
if %errorlevel%==0 goto start
"%java%" %flags% -m jdk.compiler/com.sun.tools.javac.Main --release 25 -version >nul 2>nul
if not %errorlevel%==0 goto no_compiler
if not "%root:;=%"=="%root%" goto semicolon
set "classes=%root%\target\lab\build-%random%"
set "sources=%command%\src\main\java"
"%java%" %flags% -m jdk.compiler/com.sun.tools.javac.Main -d "%classes%" -cp "%sources%;%root%\mini-broker\cluster\src\main\java" "%sources%\brokerfromscratch\lab\Build.java"
if errorlevel 1 exit /b 1
"%java%" %flags% -cp "%classes%" brokerfromscratch.lab.Build %*
set status=%errorlevel%
rmdir /s /q "%classes%"
if %status%==100 exit /b 0
if not %status%==0 exit /b 1

:start
"%java%" %flags% "-Dlab.makes.caches=true" -jar "%command%\target\lab-command.jar" %*
exit /b %errorlevel%

:semicolon
echo lab: Java cannot work in a folder with a semicolon in its path. Rename or move it: "%root%" 1>&2
exit /b 1

:no_compiler
set "found="
if defined JAVA_HOME if exist "%java%.exe" set "found=yes"
if not defined JAVA_HOME for %%j in (java.exe java.cmd java.bat) do if not "%%~$PATH:j"=="" set "found=yes"
if not defined found goto no_java
"%java%" %flags% -version >nul 2>nul
if not %errorlevel%==0 goto no_start
echo lab: "%java%" can't compile for Java 25. Its version, and its reason: 1>&2
"%java%" -version 1>&2
"%java%" %flags% -m jdk.compiler/com.sun.tools.javac.Main --release 25 -version 1>&2
rem The compiler exits with 2 if it doesn't know that release. The next command fails in a JRE, and in Java 8.
if %errorlevel%==2 goto ask_for_jdk
"%java%" --describe-module jdk.compiler >nul 2>nul
if errorlevel 1 goto ask_for_jdk
exit /b 1

:no_start
echo lab: "%java%" doesn't start: 1>&2
"%java%" %flags% -version 1>&2
exit /b 1

:no_java
if defined JAVA_HOME echo lab: JAVA_HOME is "%JAVA_HOME%", and there is no java in its bin. 1>&2
if not defined JAVA_HOME echo lab: No java was found on the PATH. 1>&2

:ask_for_jdk
echo A JDK 25 or newer is needed. Install Eclipse Temurin 25 from adoptium.net, and let its installer set PATH and JAVA_HOME. 1>&2
echo Then open a new terminal. 1>&2
exit /b 1
