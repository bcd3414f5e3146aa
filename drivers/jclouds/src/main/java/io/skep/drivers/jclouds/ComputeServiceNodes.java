package io.skep.drivers.jclouds;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import org.jclouds.Constants;
import org.jclouds.ContextBuilder;
import org.jclouds.compute.ComputeService;
import org.jclouds.compute.ComputeServiceContext;
import org.jclouds.compute.RunNodesException;
import org.jclouds.compute.domain.ComputeMetadata;
import org.jclouds.compute.domain.NodeMetadata;
import org.jclouds.compute.domain.TemplateBuilder;
import org.jclouds.compute.options.TemplateOptions;
import org.jclouds.logging.jdk.config.JDKLoggingModule;
import org.jclouds.openstack.nova.v2_0.NovaApi;
import org.jclouds.openstack.nova.v2_0.compute.options.NovaTemplateOptions;
import org.jclouds.openstack.nova.v2_0.domain.Server;
import org.jclouds.openstack.nova.v2_0.domain.regionscoped.RegionAndId;
import org.jclouds.openstack.nova.v2_0.features.ServerApi;

/** Implements {@link NodeService} with jclouds' provider-independent {@link ComputeService}. */
record ComputeServiceNodes(JcloudsProvider provider, ComputeService service, UserDataOption userDataOption)
        implements NodeService {

    /** Creates a client for a cloud with the credentials in the environment. No request is sent yet. */
    static NodeService open(JcloudsProvider provider, Optional<String> endpoint, Map<String, String> environment) {
        JcloudsLogging.disableLogging();
        Properties properties = provider.properties(environment);
        // After a gateway error, jclouds would repeat the create request and get a second machine.
        properties.setProperty(Constants.PROPERTY_MAX_RETRIES, "0");
        ContextBuilder builder = ContextBuilder.newBuilder(provider.id())
                .credentials(provider.identity(environment), provider.credential(environment))
                .modules(List.of(new JDKLoggingModule()))
                .overrides(properties);
        endpoint.or(() -> provider.endpoint(environment)).ifPresent(builder::endpoint);
        return new ComputeServiceNodes(
                provider, builder.buildView(ComputeServiceContext.class).getComputeService(), UserDataOption.DEFAULT);
    }

    @Override
    public List<CloudNode> list() throws RemoteException {
        try {
            List<CloudNode> nodes = service.listNodesDetailsMatching(node -> true).stream()
                    .filter(node -> node.getStatus() != NodeMetadata.Status.TERMINATED)
                    .map(ComputeServiceNodes::toCloudNode)
                    .toList();
            // jclouds turns a 404 into an empty list. Every cloud has hardware profiles, so if there are none either,
            // the endpoint is wrong.
            if (nodes.isEmpty() && service.listHardwareProfiles().isEmpty()) {
                throw new RemoteException(
                        "Provider " + provider.id()
                                + " returned no machines and no hardware profiles. Check that the endpoint is correct.",
                        false);
            }
            return nodes;
        } catch (RuntimeException e) {
            throw JcloudsErrors.translate(provider, "list its machines", e);
        }
    }

    private static CloudNode toCloudNode(NodeMetadata node) {
        return new CloudNode(
                node.getId(),
                Optional.ofNullable(node.getName()).orElse(""),
                switch (node.getStatus()) {
                    case RUNNING -> CloudNode.NodeStatus.RUNNING;
                    case SUSPENDED -> CloudNode.NodeStatus.STOPPED;
                    case ERROR, TERMINATED -> CloudNode.NodeStatus.FAILED;
                    case PENDING, UNRECOGNIZED -> CloudNode.NodeStatus.PENDING;
                },
                Map.copyOf(node.getUserMetadata()),
                node.getPublicAddresses().stream().findFirst(),
                node.getPrivateAddresses().stream().findFirst());
    }

    @Override
    public void create(String name, Map<String, String> metadata, String userData, JcloudsSettings settings)
            throws RemoteException {
        try {
            TemplateOptions options = service.templateOptions()
                    .nodeNames(List.of(name))
                    .userMetadata(metadata)
                    // No ports: jclouds would open them to the whole internet.
                    .inboundPorts();
            if (!settings.texts("security_groups").isEmpty()) {
                options.securityGroups(settings.texts("security_groups"));
            }
            if (!settings.texts("networks").isEmpty()) {
                options.networks(settings.texts("networks"));
            }
            userDataOption.setUserData(options, userData);
            service.createNodesInGroup(
                    "skep", 1, template(settings).options(options).build());
        } catch (RunNodesException | RuntimeException e) {
            if (e instanceof UserError userError) {
                throw userError;
            }
            throw JcloudsErrors.translate(provider, "create machine " + name, e);
        }
    }

    private TemplateBuilder template(JcloudsSettings settings) {
        TemplateBuilder template = service.templateBuilder();
        settings.text("region").ifPresent(template::locationId);
        String image = settings.text("image").orElse("");
        template.fromImage(select("image", image, service.listImages()));
        Optional<String> hardware = settings.text("hardware");
        if (hardware.isPresent()) {
            template.fromHardware(select("hardware", hardware.get(), service.listHardwareProfiles()));
        } else {
            template.smallest().minCores(settings.cpus()).minRam(settings.memoryInMegabytes());
        }
        return template;
    }

    /**
     * Returns the candidate that matches the given ID, name or name pattern. If several match, returns the one whose
     * name sorts last.
     */
    private static <T extends ComputeMetadata> T select(String kind, String selector, Set<T> candidates) {
        Pattern pattern = Pattern.compile("\\Q" + selector.replace("*", "\\E.*\\Q") + "\\E");
        return candidates.stream()
                .filter(candidate -> selector.equals(candidate.getId())
                        || selector.equals(candidate.getProviderId())
                        || (candidate.getName() != null
                                && pattern.matcher(candidate.getName()).matches()))
                .max(Comparator.comparing(
                        candidate -> Optional.ofNullable(candidate.getName()).orElse("")))
                .orElseThrow(() -> new UserError("The cloud has no " + kind + " that matches \"" + selector
                        + "\". Check the " + kind + " setting."));
    }

    @Override
    public void start(String id) throws RemoteException {
        try {
            if (!startIfShutOffOnNova(id)) {
                service.resumeNode(id);
            }
        } catch (RuntimeException e) {
            throw JcloudsErrors.translate(provider, "start machine " + id, e);
        }
    }

    /**
     * Starts the server if it is a Nova server that is shut off, and returns whether it did. jclouds treats such a
     * server as suspended, but Nova refuses to resume it.
     */
    private boolean startIfShutOffOnNova(String id) {
        if (!(service.templateOptions() instanceof NovaTemplateOptions)) {
            return false;
        }
        RegionAndId serverId = RegionAndId.fromSlashEncoded(id);
        ServerApi servers = service.getContext().unwrapApi(NovaApi.class).getServerApi(serverId.getRegion());
        Server current = servers.get(serverId.getId());
        if (current == null || current.getStatus() != Server.Status.SHUTOFF) {
            return false;
        }
        servers.start(serverId.getId());
        return true;
    }

    @Override
    public void destroy(String id) throws RemoteException {
        try {
            service.destroyNode(id);
        } catch (RuntimeException e) {
            throw JcloudsErrors.translate(provider, "destroy machine " + id, e);
        }
    }
}
