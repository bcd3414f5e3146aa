package io.skep.cli.contract;

import java.util.List;

/** What a task does. A real node runs the command, and a simulated one is told the outcome by the image's name. */
public enum TaskProgram {
    SLEEP("sleep:1", "sleep", "100000"),
    SLEEP_AGAIN("sleep:2", "sleep", "100000"),
    SUCCEED("true:1", "true"),
    FAIL("false:1", "false"),
    MISSING("missing:1", "true");

    private final String tag;
    private final String command;

    TaskProgram(String tag, String... command) {
        this.tag = tag;
        this.command = String.join("','", List.of(command));
    }

    /** Nodes try to pull every image. Nothing listens at this registry's address. */
    public String image() {
        return "localhost:1/" + tag;
    }

    /** Returns the setting of a service that runs this program. */
    String setting() {
        return "ContainerSpec={'Image':'" + image() + "','Args':['" + command + "'],'StopSignal':'SIGKILL'}";
    }
}
