package io.skep.cli.ui.page;

/** How something is doing, from worst to best. The page has a color and a symbol for each. */
enum Tone {
    ERROR,
    WARNING,
    BUSY,
    IDLE,
    OK
}
