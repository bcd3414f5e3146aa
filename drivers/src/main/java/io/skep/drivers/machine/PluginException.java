package io.skep.drivers.machine;

/** Thrown when a plugin answers a call with an error. */
final class PluginException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String pluginMessage;

    PluginException(String pluginMessage) {
        super(pluginMessage);
        this.pluginMessage = pluginMessage;
    }

    /** Returns the plugin's error message. */
    String pluginMessage() {
        return pluginMessage;
    }
}
