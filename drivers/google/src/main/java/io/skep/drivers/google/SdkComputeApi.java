package io.skep.drivers.google;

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
import com.google.cloud.compute.v1.ResumeInstanceRequest;
import com.google.cloud.compute.v1.SetLabelsInstanceRequest;
import com.google.cloud.compute.v1.SetMetadataInstanceRequest;
import com.google.cloud.compute.v1.SetTagsInstanceRequest;
import com.google.cloud.compute.v1.StartInstanceRequest;
import com.google.cloud.compute.v1.StopInstanceRequest;
import com.google.cloud.compute.v1.Tags;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.RemoteException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Implements {@link ComputeApi} with Google's SDK, which uses JSON over HTTP. */
record SdkComputeApi(
        String project,
        InstancesClient instancesClient,
        FirewallsClient firewallsClient,
        ComputeRequests requests,
        GoogleApiConfig config)
        implements ComputeApi {

    SdkComputeApi reportingTo(Consumer<String> progress) {
        return new SdkComputeApi(project, instancesClient, firewallsClient, requests.reportingTo(progress), config);
    }

    @Override
    public ComputeCatalog catalog() {
        return new ComputeCatalog(project, config, requests);
    }

    @Override
    public List<Instance> listInstances(String filter) throws RemoteException {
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

    @Override
    public Optional<Instance> findInstance(String zone, String name) throws RemoteException {
        return requests.find("Reading instance " + name, () -> instancesClient.get(project, zone, name));
    }

    @Override
    public List<Firewall> listFirewalls() throws RemoteException {
        return requests.list(
                "Listing the firewall rules of project " + project,
                () -> firewallsClient.list(project).iterateAll());
    }

    @Override
    public Map<String, String> getGuestAttributes(Instance instance) throws RemoteException {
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

    @Override
    public void insertInstance(String zone, Instance instance) throws RemoteException {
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
        } catch (GoogleCapacityException e) {
            throw new CapacityException(e.toShortage(project, zone, lastSegment(instance.getMachineType())));
        }
    }

    @Override
    public void stop(Instance instance) throws RemoteException {
        requests.execute(
                "Stopping instance " + instance.getName(),
                requestId -> instancesClient
                        .stopCallable()
                        .call(StopInstanceRequest.newBuilder()
                                .setProject(project)
                                .setZone(zoneName(instance))
                                .setInstance(instance.getName())
                                .setRequestId(requestId)
                                .build()));
    }

    @Override
    public void start(Instance instance) throws RemoteException {
        try {
            startOrResume(instance);
        } catch (GoogleCapacityException e) {
            throw new CapacityException(
                    e.toShortage(project, zoneName(instance), lastSegment(instance.getMachineType())));
        }
    }

    private void startOrResume(Instance instance) throws RemoteException {
        if (instance.getStatus().equals("SUSPENDED")) {
            requests.execute(
                    "Resuming instance " + instance.getName(),
                    requestId -> instancesClient
                            .resumeCallable()
                            .call(ResumeInstanceRequest.newBuilder()
                                    .setProject(project)
                                    .setZone(zoneName(instance))
                                    .setInstance(instance.getName())
                                    .setRequestId(requestId)
                                    .build()));
        } else {
            requests.execute(
                    "Starting instance " + instance.getName(),
                    requestId -> instancesClient
                            .startCallable()
                            .call(StartInstanceRequest.newBuilder()
                                    .setProject(project)
                                    .setZone(zoneName(instance))
                                    .setInstance(instance.getName())
                                    .setRequestId(requestId)
                                    .build()));
        }
    }

    @Override
    public void setMetadata(Instance instance, Metadata metadata) throws RemoteException {
        requests.execute(
                "Updating the metadata of instance " + instance.getName(),
                requestId -> instancesClient
                        .setMetadataCallable()
                        .call(SetMetadataInstanceRequest.newBuilder()
                                .setProject(project)
                                .setZone(zoneName(instance))
                                .setInstance(instance.getName())
                                .setRequestId(requestId)
                                .setMetadataResource(metadata)
                                .build()));
    }

    @Override
    public void setTags(Instance instance, Tags tags) throws RemoteException {
        requests.execute(
                "Updating the network tags of instance " + instance.getName(),
                requestId -> instancesClient
                        .setTagsCallable()
                        .call(SetTagsInstanceRequest.newBuilder()
                                .setProject(project)
                                .setZone(zoneName(instance))
                                .setInstance(instance.getName())
                                .setRequestId(requestId)
                                .setTagsResource(tags)
                                .build()));
    }

    @Override
    public void setLabels(Instance instance, Map<String, String> labels) throws RemoteException {
        requests.execute(
                "Updating the labels of instance " + instance.getName(),
                requestId -> instancesClient
                        .setLabelsCallable()
                        .call(SetLabelsInstanceRequest.newBuilder()
                                .setProject(project)
                                .setZone(zoneName(instance))
                                .setInstance(instance.getName())
                                .setRequestId(requestId)
                                .setInstancesSetLabelsRequestResource(InstancesSetLabelsRequest.newBuilder()
                                        .putAllLabels(labels)
                                        .setLabelFingerprint(instance.getLabelFingerprint()))
                                .build()));
    }

    @Override
    public void deleteInstance(Instance instance) throws RemoteException {
        requests.delete(
                "Deleting instance " + instance.getName(),
                requestId -> instancesClient
                        .deleteCallable()
                        .call(DeleteInstanceRequest.newBuilder()
                                .setProject(project)
                                .setZone(zoneName(instance))
                                .setInstance(instance.getName())
                                .setRequestId(requestId)
                                .build()));
    }

    @Override
    public void deleteDisk(String zone, String name) throws RemoteException {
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

    @Override
    public void insertFirewall(Firewall rule) throws RemoteException {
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

    @Override
    public void deleteFirewall(Firewall rule) throws RemoteException {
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
}
