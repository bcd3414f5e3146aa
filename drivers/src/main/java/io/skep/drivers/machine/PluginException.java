package io.skep.drivers.machine;

/** A plugin did not do what it was asked for. */
final class PluginException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String words;

    PluginException(String words) {
        super(words);
        this.words = words;
    }

    /** The plugin's own words. */
    String words() {
        return words;
    }
}
