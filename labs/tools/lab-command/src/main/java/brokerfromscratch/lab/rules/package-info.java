/**
 * Runs the quick tests of labs 31 to 38: {@code lab check --rules}. {@link brokerfromscratch.lab.rules.RulesRun} asks another
 * process for one test at a time through {@code RulesProcess}, and there {@code RulesSession} runs it under a
 * {@code RulesWatchdog}.
 */
package brokerfromscratch.lab.rules;
