package io.skep.drivers.machine;

/** Thrown when a plugin answers a call with an error. */
final class PluginException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String words;

    PluginException(String words) {
        super(words);
        this.words = words;
    }

    /** Returns the plugin's error message. */
    String words() {
        return words;
    }
}
