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

/**
 * The endpoint and credentials for Google's SDK clients. The clients send each request once; {@link ComputeRequests}
 * handles retries.
 */
record GoogleApiConfig(CredentialsProvider credentials, Optional<String> endpoint, Pace clock) {

    // The client's default threads would keep the JVM from exiting.
    private static final ExecutorService EXECUTOR = Executors.newVirtualThreadPerTaskExecutor();

    ComputeApi open(String project) throws IOException {
        InstancesSettings.Builder instances =
                configure(InstancesSettings.newBuilder(), InstancesSettings.defaultHttpJsonTransportProviderBuilder());
        FirewallsSettings.Builder firewalls =
                configure(FirewallsSettings.newBuilder(), FirewallsSettings.defaultHttpJsonTransportProviderBuilder());
        ZoneOperationsSettings.Builder zoneOperations = configure(
                ZoneOperationsSettings.newBuilder(), ZoneOperationsSettings.defaultHttpJsonTransportProviderBuilder());
        GlobalOperationsSettings.Builder globalOperations = configure(
                GlobalOperationsSettings.newBuilder(),
                GlobalOperationsSettings.defaultHttpJsonTransportProviderBuilder());
        ComputeRequests requests = new ComputeRequests(
                project,
                ZoneOperationsClient.create(zoneOperations
                        .applyToAllUnaryMethods(GoogleApiConfig::disableRetries)
                        .build()),
                GlobalOperationsClient.create(globalOperations
                        .applyToAllUnaryMethods(GoogleApiConfig::disableRetries)
                        .build()),
                clock);
        return new SdkComputeApi(
                project,
                InstancesClient.create(instances
                        .applyToAllUnaryMethods(GoogleApiConfig::disableRetries)
                        .build()),
                FirewallsClient.create(firewalls
                        .applyToAllUnaryMethods(GoogleApiConfig::disableRetries)
                        .build()),
                requests);
    }

    private <B extends ClientSettings.Builder<?, B>> B configure(
            B settings, InstantiatingHttpJsonChannelProvider.Builder transport) {
        endpoint.ifPresent(settings::setEndpoint);
        return settings.setCredentialsProvider(credentials)
                .setTransportChannelProvider(transport.setExecutor(EXECUTOR).build());
    }

    @SuppressWarnings("NullAway") // The SDK expects a function that returns Void.
    private static Void disableRetries(UnaryCallSettings.Builder<?, ?> call) {
        // A call timeout makes the client start a thread that never ends. The connection's 20-second timeout still
        // applies.
        call.setSimpleTimeoutNoRetriesDuration(Duration.ZERO);
        return null;
    }
}
