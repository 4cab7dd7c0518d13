/**
 * What {@code lab watch} shows in a terminal. {@link brokerfromscratch.lab.screen.Standing} reduces a report to what is new and
 * what is next, and {@code WatchScreen} and {@code Page} turn that into lines. Only {@code FullScreen} knows a terminal.
 */
package brokerfromscratch.lab.screen;
