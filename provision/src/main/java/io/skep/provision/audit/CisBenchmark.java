package io.skep.provision.audit;

import java.util.List;
import java.util.stream.Stream;

/**
 * The items of the CIS Docker Benchmark, numbered as in its version 1.6, in its order. A new one is a line in the table of its section.
 */
public final class CisBenchmark {

    /** The version whose numbers are used. */
    public static final String VERSION = "1.6";

    /** All of them. */
    public static final List<CisControl> ITEMS = Stream.of(
                    HostControls.ALL, DaemonControls.ALL, FileControls.ALL, ImageControls.ALL, ContainerControls.ALL, SwarmControls.ALL)
            .flatMap(List::stream)
            .toList();

    private CisBenchmark() {}
}
