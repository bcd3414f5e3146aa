package io.skep.drivers.google;

import com.google.api.gax.rpc.UnaryCallable;
import com.google.cloud.compute.v1.AggregatedListInstancesRequest;
import com.google.cloud.compute.v1.DeleteDiskRequest;
import com.google.cloud.compute.v1.DeleteFirewallRequest;
import com.google.cloud.compute.v1.DeleteInstanceRequest;
import com.google.cloud.compute.v1.DisksClient;
import com.google.cloud.compute.v1.Firewall;
import com.google.cloud.compute.v1.FirewallsClient;
import com.google.cloud.compute.v1.GetGuestAttributesInstanceRequest;
import com.google.cloud.compute.v1.GuestAttributesEntry;
import com.google.cloud.compute.v1.InsertFirewallRequest;
import com.google.cloud.compute.v1.InsertInstanceRequest;
import com.google.cloud.compute.v1.Instance;
import com.google.cloud.compute.v1.InstancesClient;
import com.google.cloud.compute.v1.InstancesSetLabelsRequest;
import com.google.cloud.compute.v1.Metadata;
import com.google.cloud.compute.v1.Operation;
import com.google.cloud.compute.v1.ResumeInstanceRequest;
import com.google.cloud.compute.v1.SetLabelsInstanceRequest;
import com.google.cloud.compute.v1.SetMetadataInstanceRequest;
import com.google.cloud.compute.v1.SetTagsInstanceRequest;
import com.google.cloud.compute.v1.StartInstanceRequest;
import com.google.cloud.compute.v1.StopInstanceRequest;
import com.google.cloud.compute.v1.Tags;
import com.google.protobuf.Message;
import io.skep.drivers.support.ShortageException;
import io.skep.plans.remote.RemoteException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The Compute Engine calls that hosts need, for one project. Every mutating call waits for its operation to finish. If
 * a response is lost, the request is retried without being executed twice.
 *
 * <p>Thread-safe.
 */
record ComputeApi(
        String project,
        InstancesClient instancesClient,
        FirewallsClient firewallsClient,
        ComputeRequests requests,
        GoogleApiConfig config) {

    ComputeApi reportingTo(Consumer<String> progress) {
        return new ComputeApi(project, instancesClient, firewallsClient, requests.reportingTo(progress), config);
    }

    /** Returns the read-only calls for the resources that an instance refers to. */
    ComputeCatalog catalog() {
        return new ComputeCatalog(project, config, requests);
    }

    /**
     * Returns the instances in all zones that match the filter. Fails instead of returning a partial result if a zone
     * is unreachable.
     */
    List<Instance> listInstances(String filter) throws RemoteException {
        AggregatedListInstancesRequest request = AggregatedListInstancesRequest.newBuilder()
                .setProject(project)
                .setFilter(filter)
                .build();
        return requests.callWithRetries("Listing the instances of project " + project, () -> {
            List<Instance> result = new ArrayList<>();
            instancesClient
                    .aggregatedList(request)
                    .iterateAll()
                    .forEach(zone -> result.addAll(zone.getValue().getInstancesList()));
            return result;
        });
    }

    Optional<Instance> findInstance(String zone, String name) throws RemoteException {
        return requests.find("Reading instance " + name, () -> instancesClient.get(project, zone, name));
    }

    /** Returns the project's firewall rules. */
    List<Firewall> listFirewalls() throws RemoteException {
        return requests.list(
                "Listing the firewall rules of project " + project,
                () -> firewallsClient.list(project).iterateAll());
    }

    /**
     * Returns the guest attributes that the instance has published under {@code skep/}, or an empty map if it has
     * published none yet.
     */
    Map<String, String> getGuestAttributes(Instance instance) throws RemoteException {
        GetGuestAttributesInstanceRequest request = GetGuestAttributesInstanceRequest.newBuilder()
                .setProject(project)
                .setZone(zoneName(instance))
                .setInstance(instance.getName())
                .setQueryPath("skep/")
                .build();
        TreeMap<String, String> attributes = new TreeMap<>();
        requests.find(
                        "Reading the guest attributes of instance " + instance.getName(),
                        () -> instancesClient.getGuestAttributes(request))
                .ifPresent(response -> {
                    for (GuestAttributesEntry entry : response.getQueryValue().getItemsList()) {
                        attributes.put(entry.getKey(), entry.getValue());
                    }
                });
        return attributes;
    }

    /** Creates an instance. An existing instance with the same name is left unchanged. */
    void insertInstance(String zone, Instance instance) throws RemoteException {
        try {
            requests.create(
                    "Creating instance " + instance.getName() + " in " + zone,
                    requestId -> instancesClient
                            .insertCallable()
                            .call(InsertInstanceRequest.newBuilder()
                                    .setProject(project)
                                    .setZone(zone)
                                    .setRequestId(requestId)
                                    .setInstanceResource(instance)
                                    .build()));
        } catch (ShortageException e) {
            throw GoogleErrors.shortage(e, project, zone, instance);
        }
    }

    /** Stops a running instance. */
    void stop(Instance instance) throws RemoteException {
        requests.execute(
                "Stopping instance " + instance.getName(),
                about(instance, instancesClient.stopCallable(), StopInstanceRequest.getDefaultInstance()));
    }

    /** Starts a stopped instance, or resumes a suspended one. */
    void start(Instance instance) throws RemoteException {
        try {
            startOrResume(instance);
        } catch (ShortageException e) {
            throw GoogleErrors.shortage(e, project, zoneName(instance), instance);
        }
    }

    private void startOrResume(Instance instance) throws RemoteException {
        if (instance.getStatus().equals("SUSPENDED")) {
            requests.execute(
                    "Resuming instance " + instance.getName(),
                    about(instance, instancesClient.resumeCallable(), ResumeInstanceRequest.getDefaultInstance()));
        } else {
            requests.execute(
                    "Starting instance " + instance.getName(),
                    about(instance, instancesClient.startCallable(), StartInstanceRequest.getDefaultInstance()));
        }
    }

    void setMetadata(Instance instance, Metadata metadata) throws RemoteException {
        requests.execute(
                "Updating the metadata of instance " + instance.getName(),
                about(
                        instance,
                        instancesClient.setMetadataCallable(),
                        SetMetadataInstanceRequest.newBuilder()
                                .setMetadataResource(metadata)
                                .build()));
    }

    void setTags(Instance instance, Tags tags) throws RemoteException {
        requests.execute(
                "Updating the network tags of instance " + instance.getName(),
                about(
                        instance,
                        instancesClient.setTagsCallable(),
                        SetTagsInstanceRequest.newBuilder()
                                .setTagsResource(tags)
                                .build()));
    }

    void setLabels(Instance instance, Map<String, String> labels) throws RemoteException {
        requests.execute(
                "Updating the labels of instance " + instance.getName(),
                about(
                        instance,
                        instancesClient.setLabelsCallable(),
                        SetLabelsInstanceRequest.newBuilder()
                                .setInstancesSetLabelsRequestResource(InstancesSetLabelsRequest.newBuilder()
                                        .putAllLabels(labels)
                                        .setLabelFingerprint(instance.getLabelFingerprint()))
                                .build()));
    }

    /** Deletes an instance and its disks. Succeeds if the instance no longer exists. */
    void deleteInstance(Instance instance) throws RemoteException {
        requests.delete(
                "Deleting instance " + instance.getName(),
                about(instance, instancesClient.deleteCallable(), DeleteInstanceRequest.getDefaultInstance()));
    }

    /** Deletes a disk that is not attached. Succeeds if the disk no longer exists. */
    void deleteDisk(String zone, String name) throws RemoteException {
        DisksClient disks = config.disks();
        requests.delete(
                "Deleting disk " + name,
                requestId -> disks.deleteCallable()
                        .call(DeleteDiskRequest.newBuilder()
                                .setProject(project)
                                .setZone(zone)
                                .setDisk(name)
                                .setRequestId(requestId)
                                .build()));
    }

    /** Creates a firewall rule. An existing rule with the same name is left unchanged. */
    void insertFirewall(Firewall rule) throws RemoteException {
        requests.create(
                "Creating firewall rule " + rule.getName(),
                requestId -> firewallsClient
                        .insertCallable()
                        .call(InsertFirewallRequest.newBuilder()
                                .setProject(project)
                                .setRequestId(requestId)
                                .setFirewallResource(rule)
                                .build()));
    }

    /** Deletes a firewall rule. Succeeds if the rule no longer exists. */
    void deleteFirewall(Firewall rule) throws RemoteException {
        requests.delete(
                "Deleting firewall rule " + rule.getName(),
                requestId -> firewallsClient
                        .deleteCallable()
                        .call(DeleteFirewallRequest.newBuilder()
                                .setProject(project)
                                .setFirewall(rule.getName())
                                .setRequestId(requestId)
                                .build()));
    }

    /** Returns the name of the instance's zone, which Google reports as a URL. */
    static String zoneName(Instance instance) {
        return lastSegment(instance.getZone());
    }

    static String lastSegment(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Completes a request about an existing instance. All such requests name it with the same fields. */
    @SuppressWarnings("unchecked") // A message's builder builds the message's own type.
    private <R extends Message> Function<String, Operation> about(
            Instance instance, UnaryCallable<R, Operation> call, R request) {
        return requestId -> {
            Message.Builder builder = request.toBuilder();
            Map.ofEntries(
                            Map.entry("project", project),
                            Map.entry("zone", zoneName(instance)),
                            Map.entry("instance", instance.getName()),
                            Map.entry("request_id", requestId))
                    .forEach((name, value) ->
                            builder.setField(request.getDescriptorForType().findFieldByName(name), value));
            return call.call((R) builder.build());
        };
    }
}
