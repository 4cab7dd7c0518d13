/**
 * What {@code lab watch} shows in a terminal. {@code Findings} holds all that is known about one save, and {@code Layout} puts
 * the task above the verdict. Task by task, {@code TaskStatus} decides what to say, and {@code TaskScreen} words it. Otherwise,
 * {@code Standing} reduces a report to what is new and what is next, and {@code StepScreen} words that. Only {@code FullScreen}
 * knows a terminal.
 */
package brokerfromscratch.lab.screen;
