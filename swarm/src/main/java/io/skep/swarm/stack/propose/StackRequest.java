package io.skep.swarm.stack.propose;

import java.util.List;

/**
 * What the options of {@code skep init -compose} ask for.
 *
 * @param sites the values of {@code -site}
 * @param openPorts the values of {@code -open}
 */
public record StackRequest(List<String> composeFiles, List<String> sites, List<String> openPorts) {}
