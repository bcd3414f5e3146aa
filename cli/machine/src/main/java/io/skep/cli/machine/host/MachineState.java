package io.skep.cli.machine.host;

import io.skep.drivers.machine.Plugin.PluginMachineState;

/** The state of a machine. {@link #toString} returns the name that Docker Machine prints. */
public enum MachineState {
    UNKNOWN(""),
    RUNNING("Running"),
    PAUSED("Paused"),
    SAVED("Saved"),
    STOPPED("Stopped"),
    STOPPING("Stopping"),
    STARTING("Starting"),
    ERROR("Error"),
    TIMEOUT("Timeout");

    private final String displayName;

    MachineState(String displayName) {
        this.displayName = displayName;
    }

    /** Converts the power state that a plugin reports. */
    static MachineState of(PluginMachineState power) {
        return switch (power) {
            case UNKNOWN -> UNKNOWN;
            case RUNNING -> RUNNING;
            case PAUSED -> PAUSED;
            case SAVED -> SAVED;
            case STOPPED -> STOPPED;
            case STOPPING -> STOPPING;
            case STARTING -> STARTING;
            case ERROR -> ERROR;
            case TIMEOUT -> TIMEOUT;
        };
    }

    @Override
    public String toString() {
        return displayName;
    }
}
