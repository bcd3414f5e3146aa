package io.skep.drivers.jclouds;

import java.util.List;
import org.jclouds.ContextBuilder;
import org.jclouds.compute.ComputeService;
import org.jclouds.compute.ComputeServiceContext;
import org.jclouds.compute.RunNodesException;
import org.jclouds.compute.domain.NodeMetadata;
import org.jclouds.compute.options.TemplateOptions;
import org.jclouds.compute.stub.StubApiMetadata;

/** The cloud in memory that jclouds itself is tested with. */
final class StubCloud {

    // Machines belong to an identity.
    final ComputeService service = ContextBuilder.newBuilder(new StubApiMetadata())
            .credentials("cloud" + System.nanoTime(), "unused")
            .buildView(ComputeServiceContext.class)
            .getComputeService();

    /** The machines as the driver sees them. This cloud has no room for user data. */
    NodeService nodes() {
        return new ComputeServiceNodes(JcloudsProvider.OPENSTACK, service, (options, userData) -> {});
    }

    List<NodeMetadata> running() {
        return service.listNodesDetailsMatching(node -> node.getStatus() == NodeMetadata.Status.RUNNING).stream()
                .map(NodeMetadata.class::cast)
                .toList();
    }

    void makeByHand(String name) throws RunNodesException {
        service.createNodesInGroup(
                "hand", 1, TemplateOptions.Builder.nodeNames(List.of(name)).inboundPorts());
    }
}
