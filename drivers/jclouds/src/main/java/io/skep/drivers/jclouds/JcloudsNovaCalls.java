package io.skep.drivers.jclouds;

import com.google.inject.Injector;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.jclouds.compute.ComputeService;
import org.jclouds.compute.ComputeServiceContext;
import org.jclouds.compute.domain.Template;
import org.jclouds.http.HttpCommand;
import org.jclouds.http.HttpCommandExecutorService;
import org.jclouds.http.HttpRequest;
import org.jclouds.http.HttpUtils;
import org.jclouds.location.functions.RegionToEndpoint;
import org.jclouds.openstack.keystone.auth.filters.AuthenticateRequest;
import org.jclouds.openstack.nova.v2_0.NovaApi;
import org.jclouds.openstack.nova.v2_0.compute.options.NovaTemplateOptions;
import org.jclouds.openstack.nova.v2_0.domain.Server;
import org.jclouds.openstack.nova.v2_0.domain.regionscoped.RegionAndId;
import org.jclouds.openstack.nova.v2_0.features.ServerApi;
import org.jclouds.openstack.nova.v2_0.options.CreateServerOptions;

/** The operations that jclouds' portable compute service gets wrong on Nova. */
record JcloudsNovaCalls(ComputeServiceContext context) {

    /** Returns the operations if the cloud runs Nova. */
    static Optional<JcloudsNovaCalls> of(ComputeService service) {
        return service.templateOptions() instanceof NovaTemplateOptions
                ? Optional.of(new JcloudsNovaCalls(service.getContext()))
                : Optional.empty();
    }

    /** Requests a server without waiting for it. jclouds would poll a server that has failed for 20 minutes. */
    void create(String name, Template template) {
        NovaTemplateOptions options = template.getOptions().as(NovaTemplateOptions.class);
        servers(template.getLocation().getId())
                .create(
                        name,
                        template.getImage().getProviderId(),
                        template.getHardware().getProviderId(),
                        new CreateServerOptions()
                                .metadata(options.getUserMetadata())
                                .userData(options.getUserData())
                                .securityGroupNames(options.getGroups())
                                .networks(options.getNetworks()));
    }

    /**
     * Starts the server if it is shut off, and returns whether it did. jclouds treats such a server as suspended, but
     * Nova refuses to resume it.
     */
    boolean startIfShutOff(String id) {
        RegionAndId serverId = RegionAndId.fromSlashEncoded(id);
        ServerApi servers = servers(serverId.getRegion());
        Server current = servers.get(serverId.getId());
        if (current == null || current.getStatus() != Server.Status.SHUTOFF) {
            return false;
        }
        servers.start(serverId.getId());
        return true;
    }

    /** Returns why a server has failed. jclouds' own model of a server omits this field. */
    Optional<String> fault(String id) {
        RegionAndId serverId = RegionAndId.fromSlashEncoded(id);
        Injector injector = context.utils().injector();
        HttpRequest request = HttpRequest.builder()
                .method("GET")
                .endpoint(injector.getInstance(RegionToEndpoint.class).apply(serverId.getRegion()) + "/servers/"
                        + serverId.getId())
                .addHeader("Accept", "application/json")
                .filter(injector.getInstance(AuthenticateRequest.class))
                .build();
        byte[] body = HttpUtils.closeClientButKeepContentStream(
                injector.getInstance(HttpCommandExecutorService.class).invoke(new HttpCommand(request)));
        Map<?, ?> reply = context.utils().json().fromJson(new String(body, StandardCharsets.UTF_8), Map.class);
        return reply.get("server") instanceof Map<?, ?> server
                        && server.get("fault") instanceof Map<?, ?> fault
                        && fault.get("message") instanceof String message
                ? Optional.of(message)
                : Optional.empty();
    }

    private ServerApi servers(String region) {
        return context.unwrapApi(NovaApi.class).getServerApi(region);
    }
}
