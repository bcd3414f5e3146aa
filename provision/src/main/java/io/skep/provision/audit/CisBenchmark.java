package io.skep.provision.audit;

import java.util.List;
import java.util.stream.Stream;

/**
 * The controls of the CIS Docker Benchmark, numbered and ordered as in version 1.6. To add a control, add an entry to
 * the list in the class for its section.
 */
public final class CisBenchmark {

    /** The benchmark version whose numbering is used. */
    public static final String VERSION = "1.6";

    /** All controls, in benchmark order. */
    public static final List<CisControl> CONTROLS = Stream.of(
                    HostControls.ALL,
                    DaemonControls.ALL,
                    FileControls.ALL,
                    ImageControls.ALL,
                    ContainerControls.ALL,
                    SwarmControls.ALL)
            .flatMap(List::stream)
            .toList();

    private CisBenchmark() {}
}
