/**
 * What {@code lab watch} shows in a terminal. {@code Findings} holds all that is known about one save. Task by task,
 * {@code TaskStatus} decides what to say about it, and {@code TaskScreen} lays that out. Otherwise, {@code Standing} reduces a
 * report to what is new and what is next, and {@code WatchScreen} lays that out. Only {@code FullScreen} knows a terminal.
 */
package brokerfromscratch.lab.screen;
