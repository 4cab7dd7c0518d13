<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- The house rules of CONTRIBUTING.md that a program can check. -->
<module name="Checker">
  <module name="FileTabCharacter">
    <property name="eachLine" value="true"/>
  </module>
  <module name="LineLength">
    <property name="max" value="130"/>
    <!-- the rows of a table -->
    <property name="ignorePattern" value=" \| .* \| "/>
  </module>
  <module name="RegexpMultiline">
    <!-- Calls of the JDK and of AssertJ that use the default charset. A literal in ASCII may do without one. -->
    <property name="format" value="(?x)
      \.getBytes\(\) (?&lt;! &quot; [\p{Print}&amp;&amp;[^\\]]{0,80} &quot; \.getBytes\(\) )
      | new\s String\( [\w.()]* readAllBytes\(\w*\) \)
      | new\s (InputStreamReader|OutputStreamWriter|FileReader|FileWriter)\( [\w.]+ (\(\))? \)
      | new\s PrintStream\( \w+ (,\strue)? \)
      | \) \s* \.content\(\) \s* \.
      | \.hasContent\( (?&lt;! UTF_8\) \s{0,24} \.hasContent\( )"/>
    <property name="message" value="Name the charset, because the default differs between machines."/>
  </module>
  <module name="SuppressionSingleFilter">
    <!-- only tests must not sleep -->
    <property name="id" value="sleep"/>
    <property name="checks" value="."/>
    <property name="files" value="^(?!.*[\\/]src[\\/]test[\\/])"/>
  </module>
  <module name="SuppressionSingleFilter">
    <!-- Kafka's tests call these methods by the names that Scala's compiler has given them -->
    <property name="checks" value="MethodName"/>
    <property name="files" value="QuorumTestHarness\.java"/>
    <property name="message" value="createBroker.default"/>
  </module>

  <module name="TreeWalker">
    <module name="AvoidStarImport"/>
    <module name="UnusedImports"/>
    <module name="RedundantImport"/>
    <module name="IllegalImport">
      <property name="illegalPkgs" value="lombok"/>
      <property name="illegalClasses" value="org.junit.jupiter.api.Disabled"/>
      <message key="import.illegal" value="{0}: no Lombok, and no disabled tests."/>
    </module>
    <module name="TypeName">
      <property name="format" value="^(?!.*(Manager|Helper|Utils?|Impl)$)[A-Z][a-zA-Z0-9]*$"/>
      <message key="name.invalidPattern" value="{0}: name it after what it is, and not Manager, Helper, Util or Impl."/>
    </module>
    <module name="MethodName"/>
    <module name="MemberName"/>
    <module name="ParameterName"/>
    <module name="LocalVariableName"/>
    <module name="ConstantName">
      <property name="format" value="^(log|[A-Z][A-Z0-9]*(_[A-Z0-9]+)*)$"/>
    </module>
    <module name="RedundantModifier"/>
    <module name="MatchXpath">
      <property name="id" value="record"/>
      <property name="query" value="//RECORD_DEF/MODIFIERS/*[self::LITERAL_STATIC or self::FINAL]"/>
      <message key="matchxpath.match" value="A record is static and final anyway."/>
    </module>
    <module name="MatchXpath">
      <property name="id" value="final"/>
      <property name="query" value="//VARIABLE_DEF[not(parent::OBJBLOCK)]/MODIFIERS/FINAL | //PARAMETER_DEF/MODIFIERS/FINAL"/>
      <message key="matchxpath.match" value="Locals and parameters need no final."/>
    </module>
    <module name="MatchXpath">
      <property name="id" value="sleep"/>
      <property name="query" value="//METHOD_CALL/DOT[IDENT[1][@text='Thread'] and IDENT[2][@text='sleep']]"/>
      <message key="matchxpath.match" value="A test waits for what it expects (Awaitility), and does not sleep."/>
    </module>
  </module>
</module>
