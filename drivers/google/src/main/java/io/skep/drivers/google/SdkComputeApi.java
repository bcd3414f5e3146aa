package io.skep.drivers.google;

import com.google.cloud.compute.v1.AggregatedListInstancesRequest;
import com.google.cloud.compute.v1.DeleteFirewallRequest;
import com.google.cloud.compute.v1.DeleteInstanceRequest;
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

/** Compute Engine through Google's own client, in JSON over HTTP. */
record SdkComputeApi(String project, InstancesClient instances, FirewallsClient rules, ComputeRequests requests)
        implements ComputeApi {

    @Override
    public List<Instance> instances(String filter) throws RemoteException {
        AggregatedListInstancesRequest request = AggregatedListInstancesRequest.newBuilder()
                .setProject(project)
                .setFilter(filter)
                .build();
        return requests.ask("Listing the instances of project " + project, () -> {
            List<Instance> all = new ArrayList<>();
            instances
                    .aggregatedList(request)
                    .iterateAll()
                    .forEach(zone -> all.addAll(zone.getValue().getInstancesList()));
            return all;
        });
    }

    @Override
    public Optional<Instance> instance(String zone, String name) throws RemoteException {
        return requests.find("Looking for instance " + name, () -> instances.get(project, zone, name));
    }

    @Override
    public List<Firewall> firewalls() throws RemoteException {
        return requests.ask("Listing the firewall rules of project " + project, () -> {
            List<Firewall> all = new ArrayList<>();
            rules.list(project).iterateAll().forEach(all::add);
            return all;
        });
    }

    @Override
    public Map<String, String> told(Instance instance) throws RemoteException {
        GetGuestAttributesInstanceRequest request = GetGuestAttributesInstanceRequest.newBuilder()
                .setProject(project)
                .setZone(zone(instance))
                .setInstance(instance.getName())
                .setQueryPath("skep/")
                .build();
        TreeMap<String, String> told = new TreeMap<>();
        requests.find(
                        "Asking what instance " + instance.getName() + " tells",
                        () -> instances.getGuestAttributes(request))
                .ifPresent(answer -> {
                    for (GuestAttributesEntry entry : answer.getQueryValue().getItemsList()) {
                        told.put(entry.getKey(), entry.getValue());
                    }
                });
        return told;
    }

    @Override
    public boolean insert(String zone, Instance instance) throws RemoteException {
        try {
            return requests.make(
                    "Making instance " + instance.getName() + " in " + zone,
                    id -> instances
                            .insertCallable()
                            .call(InsertInstanceRequest.newBuilder()
                                    .setProject(project)
                                    .setZone(zone)
                                    .setRequestId(id)
                                    .setInstanceResource(instance)
                                    .build()));
        } catch (GoogleCapacityException lacking) {
            throw new CapacityException(lacking.shortage(project, zone, last(instance.getMachineType())));
        }
    }

    @Override
    public void stop(Instance instance) throws RemoteException {
        requests.act(
                "Stopping instance " + instance.getName(),
                id -> instances
                        .stopCallable()
                        .call(StopInstanceRequest.newBuilder()
                                .setProject(project)
                                .setZone(zone(instance))
                                .setInstance(instance.getName())
                                .setRequestId(id)
                                .build()));
    }

    @Override
    public void start(Instance instance) throws RemoteException {
        if (instance.getStatus().equals("SUSPENDED")) {
            requests.act(
                    "Resuming instance " + instance.getName(),
                    id -> instances
                            .resumeCallable()
                            .call(ResumeInstanceRequest.newBuilder()
                                    .setProject(project)
                                    .setZone(zone(instance))
                                    .setInstance(instance.getName())
                                    .setRequestId(id)
                                    .build()));
        } else {
            requests.act(
                    "Starting instance " + instance.getName(),
                    id -> instances
                            .startCallable()
                            .call(StartInstanceRequest.newBuilder()
                                    .setProject(project)
                                    .setZone(zone(instance))
                                    .setInstance(instance.getName())
                                    .setRequestId(id)
                                    .build()));
        }
    }

    @Override
    public void change(Instance instance, Metadata metadata) throws RemoteException {
        requests.act(
                "Changing the metadata of instance " + instance.getName(),
                id -> instances
                        .setMetadataCallable()
                        .call(SetMetadataInstanceRequest.newBuilder()
                                .setProject(project)
                                .setZone(zone(instance))
                                .setInstance(instance.getName())
                                .setRequestId(id)
                                .setMetadataResource(metadata)
                                .build()));
    }

    @Override
    public void change(Instance instance, Tags tags) throws RemoteException {
        requests.act(
                "Changing the network tags of instance " + instance.getName(),
                id -> instances
                        .setTagsCallable()
                        .call(SetTagsInstanceRequest.newBuilder()
                                .setProject(project)
                                .setZone(zone(instance))
                                .setInstance(instance.getName())
                                .setRequestId(id)
                                .setTagsResource(tags)
                                .build()));
    }

    @Override
    public void change(Instance instance, Map<String, String> labels) throws RemoteException {
        requests.act(
                "Changing the labels of instance " + instance.getName(),
                id -> instances
                        .setLabelsCallable()
                        .call(SetLabelsInstanceRequest.newBuilder()
                                .setProject(project)
                                .setZone(zone(instance))
                                .setInstance(instance.getName())
                                .setRequestId(id)
                                .setInstancesSetLabelsRequestResource(InstancesSetLabelsRequest.newBuilder()
                                        .putAllLabels(labels)
                                        .setLabelFingerprint(instance.getLabelFingerprint()))
                                .build()));
    }

    @Override
    public void delete(Instance instance) throws RemoteException {
        requests.remove(
                "Removing instance " + instance.getName(),
                id -> instances
                        .deleteCallable()
                        .call(DeleteInstanceRequest.newBuilder()
                                .setProject(project)
                                .setZone(zone(instance))
                                .setInstance(instance.getName())
                                .setRequestId(id)
                                .build()));
    }

    @Override
    public void insert(Firewall rule) throws RemoteException {
        requests.make(
                "Making firewall rule " + rule.getName(),
                id -> rules.insertCallable()
                        .call(InsertFirewallRequest.newBuilder()
                                .setProject(project)
                                .setRequestId(id)
                                .setFirewallResource(rule)
                                .build()));
    }

    @Override
    public void delete(Firewall rule) throws RemoteException {
        requests.remove(
                "Removing firewall rule " + rule.getName(),
                id -> rules.deleteCallable()
                        .call(DeleteFirewallRequest.newBuilder()
                                .setProject(project)
                                .setFirewall(rule.getName())
                                .setRequestId(id)
                                .build()));
    }

    /** Google tells a zone as an address. */
    private static String zone(Instance instance) {
        return last(instance.getZone());
    }

    private static String last(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
