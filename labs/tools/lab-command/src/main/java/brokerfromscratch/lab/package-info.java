/**
 * The {@code lab} command. This package has what every command needs: the repository, the terminal, folders and errors. The
 * others are layers, as in the broker: each one knows only those above it in this list.
 *
 * <pre>
 *   lab          the repository, the terminal, folders, errors
 *   steps        lab.yaml and wrong answers
 *   marks        lessons in the finished code, and the starters that are made from them
 *   pieces       the small broker after each listing of chapters 31 to 38
 *   project      a reader's small broker: where it is, and how it gets to another step
 *   slips        where a reader's small broker differs from those listings
 *   check        runs checks of the learner's code
 *   rules        runs the small broker's quick tests
 *   course       the two kinds of lab, and the learner's progress
 *   tasks        the small broker task by task: the next step, and which tasks have passed
 *   screen       what lab watch shows in a terminal
 *   demo         a test of a running broker, for lab demo and lab check --mine
 *   sites        two sites with MirrorMaker between them: lab site
 *   explore      starts brokers, looks at them, and makes them fail: lab run, lab look, lab break
 *   learner      lab start, lab check and other commands for one's own code
 *   publish      a folder with the learner's work: lab hand-in --publish
 *   classroom    lab hand-in and lab grade
 *   pages        the book and the slides
 *   main         lists the commands
 * </pre>
 *
 * <p>The commands for authors are in labs/tools/lab-author.
 */
package brokerfromscratch.lab;
