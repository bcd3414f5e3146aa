package io.skep.cli.contract;

import io.skep.plans.remote.Connection;
import java.util.List;

/** Four hosts with engines that are in no swarm yet. Each has every image of {@link TaskProgram} but the missing one. */
public interface ContractHosts {
    List<String> NAMES = List.of("a", "b", "c", "d");

    boolean areSimulated();

    Connection connection(String host);

    String address(String host) throws InterruptedException;

    /** Tells a swarm that has just formed how the images behave, if it cannot run them. */
    default void describeImages() {}

    /** Makes a host stop responding, with everything that runs on it. */
    void freeze(String host) throws InterruptedException;

    void thaw(String host) throws InterruptedException;

    void restartEngine(String host) throws InterruptedException;

    /** Gives the swarm time to act between two polls. */
    void pause() throws InterruptedException;
}
