package io.skep.drivers.jclouds;

import io.skep.drivers.contract.SimulatedTime;
import java.util.List;
import org.jclouds.ContextBuilder;
import org.jclouds.compute.ComputeService;
import org.jclouds.compute.ComputeServiceContext;
import org.jclouds.compute.RunNodesException;
import org.jclouds.compute.domain.NodeMetadata;
import org.jclouds.compute.options.TemplateOptions;
import org.jclouds.compute.stub.StubApiMetadata;

/** The in-memory stub provider that jclouds uses for its own tests. */
final class StubCloud {

    // The stub stores machines per identity, so a unique identity isolates each test.
    final ComputeService service = ContextBuilder.newBuilder(new StubApiMetadata())
            .credentials("cloud" + System.nanoTime(), "unused")
            .buildView(ComputeServiceContext.class)
            .getComputeService();

    final SimulatedTime time = new SimulatedTime();
    final JcloudsPacing pacing = new JcloudsPacing(time, time);

    /** Returns the driver's view of this cloud. The stub does not support user data. */
    NodeService nodes() {
        return new ComputeServiceNodes(JcloudsProvider.OPENSTACK, service, (options, userData) -> {}, pacing);
    }

    List<NodeMetadata> runningNodes() {
        return service.listNodesDetailsMatching(node -> node.getStatus() == NodeMetadata.Status.RUNNING).stream()
                .map(NodeMetadata.class::cast)
                .toList();
    }

    void createUnmanaged(String name) throws RunNodesException {
        service.createNodesInGroup(
                "hand", 1, TemplateOptions.Builder.nodeNames(List.of(name)).inboundPorts());
    }
}
