package brokerfromscratch.playground.game;

import brokerfromscratch.recording.Scene;

/** A board at one moment. Its {@link #svg} is for phones, recordings and paper, and at most 430 units high. */
public interface BoardScene extends Scene {
    int WIDTH = 760;
    int HEIGHT = 330;

    /** Returns the same parts as {@link #svg}, arranged in {@link #WIDTH} by {@link #HEIGHT} units for a laptop or a slide. */
    String wideSvg(Scene before);
}
