package io.skep.drivers.google;

import com.google.api.gax.core.CredentialsProvider;
import com.google.api.gax.httpjson.InstantiatingHttpJsonChannelProvider;
import com.google.api.gax.rpc.ClientSettings;
import com.google.api.gax.rpc.UnaryCallSettings;
import com.google.cloud.compute.v1.FirewallsClient;
import com.google.cloud.compute.v1.FirewallsSettings;
import com.google.cloud.compute.v1.GlobalOperationsClient;
import com.google.cloud.compute.v1.GlobalOperationsSettings;
import com.google.cloud.compute.v1.InstancesClient;
import com.google.cloud.compute.v1.InstancesSettings;
import com.google.cloud.compute.v1.ZoneOperationsClient;
import com.google.cloud.compute.v1.ZoneOperationsSettings;
import io.skep.plans.apply.Pace;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Where Google's clients ask, and as whom. They ask once; {@link ComputeRequests} tries again. */
record GoogleApiConfig(CredentialsProvider credentials, Optional<String> endpoint, Pace pace) {

    // Those that the client makes for itself would keep the process from ending.
    private static final ExecutorService THREADS = Executors.newVirtualThreadPerTaskExecutor();

    ComputeApi open(String project) throws IOException {
        InstancesSettings.Builder instances =
                to(InstancesSettings.newBuilder(), InstancesSettings.defaultHttpJsonTransportProviderBuilder());
        FirewallsSettings.Builder rules =
                to(FirewallsSettings.newBuilder(), FirewallsSettings.defaultHttpJsonTransportProviderBuilder());
        ZoneOperationsSettings.Builder zonal = to(
                ZoneOperationsSettings.newBuilder(), ZoneOperationsSettings.defaultHttpJsonTransportProviderBuilder());
        GlobalOperationsSettings.Builder global = to(
                GlobalOperationsSettings.newBuilder(),
                GlobalOperationsSettings.defaultHttpJsonTransportProviderBuilder());
        ComputeRequests requests = new ComputeRequests(
                project,
                ZoneOperationsClient.create(
                        zonal.applyToAllUnaryMethods(GoogleApiConfig::once).build()),
                GlobalOperationsClient.create(
                        global.applyToAllUnaryMethods(GoogleApiConfig::once).build()),
                pace);
        return new SdkComputeApi(
                project,
                InstancesClient.create(
                        instances.applyToAllUnaryMethods(GoogleApiConfig::once).build()),
                FirewallsClient.create(
                        rules.applyToAllUnaryMethods(GoogleApiConfig::once).build()),
                requests);
    }

    private <B extends ClientSettings.Builder<?, B>> B to(
            B settings, InstantiatingHttpJsonChannelProvider.Builder transport) {
        endpoint.ifPresent(settings::setEndpoint);
        return settings.setCredentialsProvider(credentials)
                .setTransportChannelProvider(transport.setExecutor(THREADS).build());
    }

    @SuppressWarnings("NullAway") // Google's type for a function without a result
    private static Void once(UnaryCallSettings.Builder<?, ?> call) {
        // For a limit of its own the client starts a thread that never ends; that of the connection, 20 seconds, stays.
        call.setSimpleTimeoutNoRetriesDuration(Duration.ZERO);
        return null;
    }
}
