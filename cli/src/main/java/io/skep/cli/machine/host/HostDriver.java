package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.store.MachineConfig;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One of Docker Machine's drivers: what it asks when a machine is created, and how its machines are made, powered and removed. */
public interface HostDriver extends MachineLook, AutoCloseable {
    /** What stands behind {@code --driver}. */
    String name();

    /** Its options of {@code create}. */
    List<MachineFlag> flags();

    /** Its own fields of {@code config.json}, from what was typed; fails with {@link io.skep.cli.machine.store.MachineError} where something is missing. */
    Map<String, @Nullable Object> fields(ParsedArguments typed);

    /** What must hold before a machine is made; fails with {@link io.skep.cli.machine.store.MachineError#notCreated}. */
    void check(MachineConfig machine);

    /** Makes the machine, and everything on it. */
    void create(MachineInvocation call, MachineConfig machine) throws InterruptedException;

    /** Makes a machine anew whose making was broken off; nothing is done to one that is whole. */
    default void finish(MachineConfig machine) {}

    /** Lets go of what it began for a new machine that was not made. */
    @Override
    default void close() {}

    /** Starts a machine that is stopped, and waits. */
    void start(MachineConfig machine) throws InterruptedException;

    /** Shuts a machine down, and waits. */
    void stop(MachineConfig machine) throws InterruptedException;

    /** Takes the power away. */
    void kill(MachineConfig machine) throws InterruptedException;

    /** Starts a running machine anew. */
    void restart(MachineInvocation call, MachineConfig machine) throws InterruptedException;

    /** Removes the machine itself. */
    void remove(MachineInvocation call, MachineConfig machine) throws InterruptedException;
}
