package io.skep.drivers.aws;

import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
import io.skep.plans.apply.Ownership;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.services.ec2.model.CreateSecurityGroupRequest;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.GroupIdentifier;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.ResourceType;
import software.amazon.awssdk.services.ec2.model.SecurityGroup;
import software.amazon.awssdk.services.ec2.model.TagSpecification;

/**
 * Manages the security groups that skep creates. One group is shared by a topology's hosts and lets them reach each
 * other. Each host also has its own group for inbound traffic from outside.
 */
record Ec2SecurityGroups(Ec2Region region) {

    private static final int LINEAGE_PREFIX_LENGTH = 8;
    private static final String IN_USE_CODE = "DependencyViolation";
    private static final String HOST_GROUP_DESCRIPTION = "What a host lets in from outside";

    /**
     * Creates the shared group and the host's group if they are missing, updates their rules, and returns their IDs.
     */
    List<String> ensure(HostTag tag, AwsSettings settings, String vpc) throws RemoteException, InterruptedException {
        String sharedId = ensureGroup(
                vpc, sharedName(tag.owner()), Ec2Tags.of(tag.owner()), "Hosts of a topology, among themselves");
        syncRules(sharedId, IngressRule.forSwarmMembers(sharedId));
        Ec2Tags tags = Ec2Tags.of(tag);
        String hostGroupId = ensureGroup(vpc, hostGroupName(tag), tags, HOST_GROUP_DESCRIPTION);
        boolean sshFromVpc = settings.sshFrom().isEmpty() && !settings.publicAddress();
        syncRules(
                hostGroupId,
                IngressRule.forHost(settings, sshFromVpc ? Ec2Placement.cidrBlocks(region, vpc) : List.of(), sharedId));
        return List.of(sharedId, hostGroupId);
    }

    /** Throws {@link Ec2ApiException} if EC2 would refuse to create the host's own group. Creates nothing. */
    void dryRun(HostTag tag, String vpc) throws RemoteException, InterruptedException {
        CreateSecurityGroupRequest request = creation(vpc, hostGroupName(tag), Ec2Tags.of(tag), HOST_GROUP_DESCRIPTION)
                .dryRun(true)
                .build();
        try {
            region.dryRun("CreateSecurityGroup", ec2 -> ec2.createSecurityGroup(request));
        } catch (Ec2ApiException e) {
            // The group of a replaced host is deleted first.
            if (!e.code().equals("InvalidGroup.Duplicate")) {
                throw e;
            }
        }
    }

    /** Returns the IDs of the existing groups that the settings name. Without a VPC, a name may match in any. */
    List<String> resolveConfigured(AwsSettings settings, Optional<String> vpc)
            throws RemoteException, InterruptedException {
        List<String> ids = new ArrayList<>();
        for (String group : settings.securityGroups()) {
            ids.add(idOf("security_groups", group, vpc));
        }
        for (String group : settings.extraSecurityGroups()) {
            ids.add(idOf("extra_security_groups", group, vpc));
        }
        return ids.stream().distinct().toList();
    }

    private String idOf(String setting, String name, Optional<String> vpc)
            throws RemoteException, InterruptedException {
        // A group's name cannot start with the prefix of an ID.
        if (name.startsWith("sg-")) {
            return name;
        }
        return list(Ec2Region.filter("group-name", name)).stream()
                .filter(group -> vpc.isEmpty() || vpc.get().equals(group.vpcId()))
                .map(SecurityGroup::groupId)
                .findFirst()
                .orElseThrow(() -> new UserError(
                        setting + ": " + vpc.orElse(region.name()) + " has no security group named \"" + name
                                + "\". Create it, or run `aws ec2 describe-security-groups` to list the groups."));
    }

    /** Returns the host's own group. */
    Optional<SecurityGroup> findHostGroup(HostTag tag) throws RemoteException, InterruptedException {
        return findOwnedBy(tag.owner()).stream()
                .filter(group -> tagsOf(group).identifies(tag))
                .findFirst();
    }

    /** Returns the groups that a topology's hosts share, one for each VPC that has had a host. */
    List<SecurityGroup> findShared(Ownership owner) throws RemoteException, InterruptedException {
        return findOwnedBy(owner).stream()
                .filter(group -> tagsOf(group).get(Ownership.ADDRESS_LABEL).isEmpty())
                .toList();
    }

    /**
     * Deletes a group that no instance uses. Retries while AWS still reports it as in use, which can last a few
     * seconds.
     */
    void remove(SecurityGroup group) throws RemoteException, InterruptedException {
        Ec2ApiException.tolerate(
                Ec2ApiException::isNotFound,
                () -> region.callRetrying(
                        error -> error.code().equals(IN_USE_CODE),
                        "DeleteSecurityGroup",
                        ec2 -> ec2.deleteSecurityGroup(request -> request.groupId(group.groupId()))));
    }

    /**
     * Deletes the shared groups of a topology. A shared group stays if a remaining host's group still refers to it, and
     * is deleted when that host is destroyed.
     */
    void removeShared(Ownership owner) throws RemoteException, InterruptedException {
        for (SecurityGroup group : findShared(owner)) {
            // Check before the deletion, because a host's group that blocks it may be gone by the time the error
            // arrives.
            boolean noHostGroupsLeft =
                    findOwnedBy(owner).size() == findShared(owner).size();
            try {
                remove(group);
            } catch (Ec2ApiException e) {
                if (noHostGroupsLeft || !e.code().equals(IN_USE_CODE)) {
                    throw e;
                }
            }
        }
    }

    private String ensureGroup(String vpc, String name, Ec2Tags tags, String description)
            throws RemoteException, InterruptedException {
        Optional<String> existing = find(vpc, name, tags);
        if (existing.isPresent()) {
            return existing.get();
        }
        try {
            CreateSecurityGroupRequest request =
                    creation(vpc, name, tags, description).build();
            return region.call(
                    "CreateSecurityGroup",
                    ec2 -> ec2.createSecurityGroup(request).groupId());
        } catch (Ec2ApiException e) {
            if (!e.code().equals("InvalidGroup.Duplicate")) {
                throw e;
            }
            return awaitVisible(vpc, name, tags, e);
        }
    }

    private static CreateSecurityGroupRequest.Builder creation(
            String vpc, String name, Ec2Tags tags, String description) {
        return CreateSecurityGroupRequest.builder()
                .vpcId(vpc)
                .groupName(name)
                .description(description)
                .tagSpecifications(TagSpecification.builder()
                        .resourceType(ResourceType.SECURITY_GROUP)
                        .tags(tags.with(Map.of(Ec2Tags.NAME, name)).toSdk())
                        .build());
    }

    /**
     * Waits for a group that was just created by another thread, or by a request whose response was lost, and returns
     * its ID.
     */
    private String awaitVisible(String vpc, String name, Ec2Tags tags, Ec2ApiException duplicate)
            throws RemoteException, InterruptedException {
        return region.consistencyPolicy().poll(() -> find(vpc, name, tags)).orElseThrow(() -> duplicate);
    }

    private Optional<String> find(String vpc, String name, Ec2Tags tags) throws RemoteException, InterruptedException {
        Optional<SecurityGroup> group =
                list(Ec2Region.filter("vpc-id", vpc), Ec2Region.filter("group-name", name)).stream()
                        .findFirst();
        if (group.isPresent() && !tagsOf(group.get()).hasSameOwnerAs(tags)) {
            throw new ForeignHost("A security group named " + name + " already exists in " + vpc + ", and "
                    + tagsOf(group.get()).describeOwner() + ". Remove or rename it.");
        }
        return group.map(SecurityGroup::groupId);
    }

    private void syncRules(String id, List<IngressRule> desired) throws RemoteException, InterruptedException {
        List<IngressRule> existing = readRules(id);
        List<IngressRule> missing = difference(desired, existing);
        Backoff backoff = region.consistencyPolicy().start();
        while (!missing.isEmpty() && !tryAuthorize(id, missing, backoff)) {
            existing = readRules(id);
            missing = difference(desired, existing);
        }
        List<IngressRule> obsolete = difference(existing, desired).stream()
                .filter(IngressRule::isManaged)
                .toList();
        if (!obsolete.isEmpty()) {
            region.call(
                    "RevokeSecurityGroupIngress",
                    ec2 -> ec2.revokeSecurityGroupIngress(request -> request.groupId(id)
                            .ipPermissions(obsolete.stream()
                                    .map(IngressRule::toPermission)
                                    .toList())));
        }
    }

    private List<IngressRule> readRules(String id) throws RemoteException, InterruptedException {
        return region
                .callRetryingNotFound(
                        "DescribeSecurityGroups",
                        ec2 -> ec2.describeSecurityGroups(request -> request.groupIds(id))
                                .securityGroups())
                .stream()
                .flatMap(group -> IngressRule.of(group).stream())
                .toList();
    }

    private static List<IngressRule> difference(List<IngressRule> rules, List<IngressRule> excluded) {
        return rules.stream()
                .filter(rule -> excluded.stream().noneMatch(rule::allowsSameTraffic))
                .toList();
    }

    /**
     * Authorizes the rules. AWS accepts all of them or none.
     *
     * @return false if some already exist, because of a lost response or another thread, and the caller should retry
     */
    private boolean tryAuthorize(String id, List<IngressRule> rules, Backoff backoff)
            throws RemoteException, InterruptedException {
        try {
            region.callRetryingNotFound(
                    "AuthorizeSecurityGroupIngress",
                    ec2 -> ec2.authorizeSecurityGroupIngress(request -> request.groupId(id)
                            .ipPermissions(rules.stream()
                                    .map(IngressRule::toPermission)
                                    .toList())));
            return true;
        } catch (Ec2ApiException e) {
            if (e.code().equals("InvalidPermission.Duplicate") && backoff.awaitNext()) {
                return false;
            }
            throw e;
        }
    }

    private List<SecurityGroup> findOwnedBy(Ownership owner) throws RemoteException, InterruptedException {
        return list(
                Ec2Tags.filter(Ownership.TOPOLOGY_LABEL, owner.topology()),
                Ec2Tags.filter(Ownership.LINEAGE_LABEL, owner.lineage()));
    }

    private List<SecurityGroup> list(Filter... filters) throws RemoteException, InterruptedException {
        return region.list(
                "DescribeSecurityGroups",
                ec2 -> ec2.describeSecurityGroupsPaginator(request -> request.filters(filters))
                        .securityGroups());
    }

    private static Ec2Tags tagsOf(SecurityGroup group) {
        return Ec2Tags.fromSdk(group.tags());
    }

    /** Returns the ID of an instance's own group, or an empty text if it is not in that group. */
    static String hostGroupOf(Instance instance) {
        Optional<String> name = Ec2Instances.tagsOf(instance).hostTag().map(Ec2SecurityGroups::hostGroupName);
        return instance.networkInterfaces().stream()
                .flatMap(network -> network.groups().stream())
                .filter(group -> name.equals(Optional.ofNullable(group.groupName())))
                .map(GroupIdentifier::groupId)
                .findFirst()
                .orElse("");
    }

    private static String hostGroupName(HostTag tag) {
        return sharedName(tag.owner()) + "-" + sanitize(tag.name());
    }

    private static String sharedName(Ownership owner) {
        String lineage = owner.lineage();
        return "skep-" + sanitize(owner.topology()) + "-"
                + sanitize(lineage.substring(0, Math.min(LINEAGE_PREFIX_LENGTH, lineage.length())));
    }

    private static String sanitize(String text) {
        return text.replaceAll("[^A-Za-z0-9._-]", "-");
    }
}
