/**
 * The playground: real brokers in virtual time, and a reader who tries to break them. The package {@code game} has what all
 * boards share, and each other package is a board.
 *
 * <pre>
 *   Address ──moves──▶ Game ──▶ Board               the simulation, its sentences and its verdict
 *                       │ ◀──Frame──┘
 *                       ▼
 *                     Answer ──JSON──▶ playground.js
 * </pre>
 *
 * <p>Both boards have the same parts, whose names begin with {@code Cluster} or {@code Group}:
 *
 * <pre>
 *   Challenges   the list, with each one's Setup (settings), Rules (allowed moves) and Goal
 *   Board        makes a Move or lets time pass, and returns a Scene with its News
 *   Scene        the state at one moment
 *   Picture      decides what is drawn; the Layout has the places, and Shapes writes the SVG
 *   Controls     the buttons and menus
 * </pre>
 *
 * <p>A new board implements {@code Challenge}, {@code Board} and {@code BoardScene}, and is listed in {@code Challenges}. The
 * page's JavaScript knows nothing about a particular board.
 *
 * <p>Only the brokers decide what happens; this package watches and describes it. Begin at {@link
 * brokerfromscratch.playground.Playground}. The code is also compiled to JavaScript, so it uses no reflection, threads or files,
 * and nothing depends on the order of a hash map.
 */
package brokerfromscratch.playground;
