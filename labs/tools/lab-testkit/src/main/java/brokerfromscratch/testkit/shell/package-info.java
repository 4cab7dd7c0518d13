/** Commands for JShell, in {@link brokerfromscratch.testkit.shell.ShellCommands}. {@code lab jshell} imports them. */
package brokerfromscratch.testkit.shell;
