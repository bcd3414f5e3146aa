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
import org.jclouds.openstack.nova.v2_0.domain.regionscoped.RegionAndId;
import org.jclouds.openstack.nova.v2_0.features.ServerApi;
import org.jclouds.openstack.nova.v2_0.options.CreateServerOptions;

/** The operations that jclouds' portable compute service gets wrong on Nova. */
record NovaCalls(ComputeServiceContext context) {

    /** Returns the operations if the cloud runs Nova. */
    static Optional<NovaCalls> of(ComputeService service) {
        return service.templateOptions() instanceof NovaTemplateOptions
                ? Optional.of(new NovaCalls(service.getContext()))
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

    /** Starts a server that does not run. jclouds always resumes it, which Nova allows only for a suspended one. */
    void start(String id) {
        Map<?, ?> server = read(id);
        String action = switch (String.valueOf(server.get("status"))) {
            case "SHUTOFF" -> "os-start";
            case "PAUSED" -> "unpause";
            case "SUSPENDED" -> "resume";
            case "SHELVED", "SHELVED_OFFLOADED" -> "unshelve";
            default -> "";
        };
        // A server keeps its status while it starts, and Nova refuses a second action meanwhile.
        if (!action.isEmpty() && server.get("OS-EXT-STS:task_state") == null) {
            HttpRequest request = request("POST", id, "/action")
                    .payload("{\"" + action + "\": null}")
                    .build();
            request.getPayload().getContentMetadata().setContentType("application/json");
            send(request);
        }
    }

    /** Returns why a server has failed. */
    Optional<String> fault(String id) {
        return read(id).get("fault") instanceof Map<?, ?> fault && fault.get("message") instanceof String message
                ? Optional.of(message)
                : Optional.empty();
    }

    /** Returns a server as Nova describes it. jclouds' own model omits its fault. */
    private Map<?, ?> read(String id) {
        String body = new String(send(request("GET", id, "").build()), StandardCharsets.UTF_8);
        return context.utils().json().fromJson(body, Map.class).get("server") instanceof Map<?, ?> server
                ? server
                : Map.of();
    }

    private HttpRequest.Builder<?> request(String method, String id, String path) {
        RegionAndId serverId = RegionAndId.fromSlashEncoded(id);
        Injector injector = context.utils().injector();
        return HttpRequest.builder()
                .method(method)
                .endpoint(injector.getInstance(RegionToEndpoint.class).apply(serverId.getRegion()) + "/servers/"
                        + serverId.getId() + path)
                .addHeader("Accept", "application/json")
                .filter(injector.getInstance(AuthenticateRequest.class));
    }

    private byte[] send(HttpRequest request) {
        return HttpUtils.closeClientButKeepContentStream(context.utils()
                .injector()
                .getInstance(HttpCommandExecutorService.class)
                .invoke(new HttpCommand(request)));
    }

    private ServerApi servers(String region) {
        return context.unwrapApi(NovaApi.class).getServerApi(region);
    }
}
