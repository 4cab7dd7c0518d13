/**
 * What all boards share: the address of a game, its time and history, the answer that the page shows, and the parts from which
 * goals, guides, sentences and pictures are made. A board implements
 * {@link brokerfromscratch.playground.game.Challenge}, {@link brokerfromscratch.playground.game.Board} and
 * {@link brokerfromscratch.playground.game.BoardScene}. In all texts for the reader, names stand between backticks.
 */
package brokerfromscratch.playground.game;
