package io.skep.drivers.google;

import com.google.api.gax.core.CredentialsProvider;
import com.google.api.gax.httpjson.InstantiatingHttpJsonChannelProvider;
import com.google.api.gax.rpc.ClientSettings;
import com.google.api.gax.rpc.UnaryCallSettings;
import com.google.cloud.compute.v1.AddressesClient;
import com.google.cloud.compute.v1.AddressesSettings;
import com.google.cloud.compute.v1.DisksClient;
import com.google.cloud.compute.v1.DisksSettings;
import com.google.cloud.compute.v1.FirewallsClient;
import com.google.cloud.compute.v1.FirewallsSettings;
import com.google.cloud.compute.v1.GlobalOperationsClient;
import com.google.cloud.compute.v1.GlobalOperationsSettings;
import com.google.cloud.compute.v1.ImagesClient;
import com.google.cloud.compute.v1.ImagesSettings;
import com.google.cloud.compute.v1.InstancesClient;
import com.google.cloud.compute.v1.InstancesSettings;
import com.google.cloud.compute.v1.MachineTypesClient;
import com.google.cloud.compute.v1.MachineTypesSettings;
import com.google.cloud.compute.v1.NetworksClient;
import com.google.cloud.compute.v1.NetworksSettings;
import com.google.cloud.compute.v1.RoutersClient;
import com.google.cloud.compute.v1.RoutersSettings;
import com.google.cloud.compute.v1.RoutesClient;
import com.google.cloud.compute.v1.RoutesSettings;
import com.google.cloud.compute.v1.ZoneOperationsClient;
import com.google.cloud.compute.v1.ZoneOperationsSettings;
import com.google.cloud.compute.v1.ZonesClient;
import com.google.cloud.compute.v1.ZonesSettings;
import io.skep.drivers.google.log.GoogleCallLog;
import io.skep.plans.apply.Pace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The endpoint and credentials for Google's SDK clients. The clients send each request once; {@link ComputeRequests}
 * handles retries. The clients share one executor, so they must not be closed.
 */
record GoogleApiConfig(CredentialsProvider credentials, Optional<String> endpoint, Pace clock) {

    // The client's default threads would keep the JVM from exiting.
    private static final ExecutorService EXECUTOR = Executors.newVirtualThreadPerTaskExecutor();

    SdkComputeApi open(String project) {
        ComputeRequests requests = new ComputeRequests(
                project, zoneOperations(), globalOperations(), clock, new ComputeRateLimit(clock), _ -> {});
        return new SdkComputeApi(project, instances(), firewalls(), requests, this);
    }

    private InstancesClient instances() {
        return create(() -> InstancesClient.create(
                configure(InstancesSettings.newBuilder(), InstancesSettings.defaultHttpJsonTransportProviderBuilder())
                        .applyToAllUnaryMethods(GoogleApiConfig::disableRetries)
                        .build()));
    }

    private FirewallsClient firewalls() {
        return create(() -> FirewallsClient.create(
                configure(FirewallsSettings.newBuilder(), FirewallsSettings.defaultHttpJsonTransportProviderBuilder())
                        .applyToAllUnaryMethods(GoogleApiConfig::disableRetries)
                        .build()));
    }

    private ZoneOperationsClient zoneOperations() {
        return create(() -> ZoneOperationsClient.create(configure(
                        ZoneOperationsSettings.newBuilder(),
                        ZoneOperationsSettings.defaultHttpJsonTransportProviderBuilder())
                .applyToAllUnaryMethods(GoogleApiConfig::disableRetries)
                .build()));
    }

    private GlobalOperationsClient globalOperations() {
        return create(() -> GlobalOperationsClient.create(configure(
                        GlobalOperationsSettings.newBuilder(),
                        GlobalOperationsSettings.defaultHttpJsonTransportProviderBuilder())
                .applyToAllUnaryMethods(GoogleApiConfig::disableRetries)
                .build()));
    }

    DisksClient disks() {
        return create(() -> DisksClient.create(
                configure(DisksSettings.newBuilder(), DisksSettings.defaultHttpJsonTransportProviderBuilder())
                        .applyToAllUnaryMethods(GoogleApiConfig::disableRetries)
                        .build()));
    }

    AddressesClient addresses() {
        return create(() -> AddressesClient.create(
                configure(AddressesSettings.newBuilder(), AddressesSettings.defaultHttpJsonTransportProviderBuilder())
                        .applyToAllUnaryMethods(GoogleApiConfig::disableRetries)
                        .build()));
    }

    ZonesClient zones() {
        return create(() -> ZonesClient.create(
                configure(ZonesSettings.newBuilder(), ZonesSettings.defaultHttpJsonTransportProviderBuilder())
                        .applyToAllUnaryMethods(GoogleApiConfig::disableRetries)
                        .build()));
    }

    MachineTypesClient machineTypes() {
        return create(() -> MachineTypesClient.create(configure(
                        MachineTypesSettings.newBuilder(),
                        MachineTypesSettings.defaultHttpJsonTransportProviderBuilder())
                .applyToAllUnaryMethods(GoogleApiConfig::disableRetries)
                .build()));
    }

    ImagesClient images() {
        return create(() -> ImagesClient.create(
                configure(ImagesSettings.newBuilder(), ImagesSettings.defaultHttpJsonTransportProviderBuilder())
                        .applyToAllUnaryMethods(GoogleApiConfig::disableRetries)
                        .build()));
    }

    NetworksClient networks() {
        return create(() -> NetworksClient.create(
                configure(NetworksSettings.newBuilder(), NetworksSettings.defaultHttpJsonTransportProviderBuilder())
                        .applyToAllUnaryMethods(GoogleApiConfig::disableRetries)
                        .build()));
    }

    RoutersClient routers() {
        return create(() -> RoutersClient.create(
                configure(RoutersSettings.newBuilder(), RoutersSettings.defaultHttpJsonTransportProviderBuilder())
                        .applyToAllUnaryMethods(GoogleApiConfig::disableRetries)
                        .build()));
    }

    RoutesClient routes() {
        return create(() -> RoutesClient.create(
                configure(RoutesSettings.newBuilder(), RoutesSettings.defaultHttpJsonTransportProviderBuilder())
                        .applyToAllUnaryMethods(GoogleApiConfig::disableRetries)
                        .build()));
    }

    private interface ClientConstructor<T> {
        T create() throws IOException;
    }

    private static <T> T create(ClientConstructor<T> constructor) {
        try {
            return constructor.create();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot initialize a Compute Engine client", e);
        }
    }

    private <B extends ClientSettings.Builder<?, B>> B configure(
            B settings, InstantiatingHttpJsonChannelProvider.Builder transport) {
        endpoint.ifPresent(settings::setEndpoint);
        return settings.setCredentialsProvider(credentials)
                .setTransportChannelProvider(transport
                        .setExecutor(EXECUTOR)
                        .setInterceptorProvider(() -> List.of(GoogleCallLog.forEndpoint(endpoint)))
                        .build());
    }

    @SuppressWarnings("NullAway") // The SDK expects a function that returns Void.
    private static Void disableRetries(UnaryCallSettings.Builder<?, ?> call) {
        // A call timeout makes the client start a thread that never ends. The connection's 20-second timeout still
        // applies.
        call.setSimpleTimeoutNoRetriesDuration(Duration.ZERO);
        return null;
    }
}
