package io.skep.drivers.aws;

import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.ResourceType;
import software.amazon.awssdk.services.ec2.model.SecurityGroup;
import software.amazon.awssdk.services.ec2.model.TagSpecification;

/**
 * Manages the security groups that skep creates. One group is shared by a topology's hosts and lets them reach each
 * other. Each host also has its own group for inbound traffic from outside.
 */
record Ec2SecurityGroups(Ec2Region cloud) {

    private static final int SHORT = 8;
    private static final String IN_USE = "DependencyViolation";

    /**
     * Creates the shared group and the host's group if they are missing, updates their rules, and returns their IDs.
     */
    List<String> ensure(HostTag tag, AwsSettings settings, String vpc) throws RemoteException, InterruptedException {
        String shared =
                ensure(vpc, sharedName(tag.owner()), Ec2Tags.of(tag.owner()), "Hosts of a topology, among themselves");
        set(shared, IngressRule.ofMembers(shared));
        Ec2Tags marks = Ec2Tags.of(tag);
        String own = ensure(
                vpc, sharedName(tag.owner()) + "-" + nameable(tag.name()), marks, "What a host lets in from outside");
        boolean inside = settings.texts("ssh_from").isEmpty() && !settings.publicAddress();
        set(own, IngressRule.ofHost(settings, inside ? Ec2Placement.addresses(cloud, vpc) : List.of(), shared));
        return List.of(shared, own);
    }

    /** Returns the host's own group. */
    Optional<SecurityGroup> of(HostTag tag) throws RemoteException, InterruptedException {
        return marked(tag.owner()).stream()
                .filter(group -> marks(group).is(tag))
                .findFirst();
    }

    /** Returns the groups that a topology's hosts share, one for each VPC that has had a host. */
    List<SecurityGroup> shared(Ownership owner) throws RemoteException, InterruptedException {
        return marked(owner).stream()
                .filter(group -> marks(group).text(Ownership.ADDRESS_LABEL).isEmpty())
                .toList();
    }

    /**
     * Deletes a group that no instance uses. Retries while AWS still reports it as in use, which can last a few
     * seconds.
     */
    void remove(SecurityGroup group) throws RemoteException, InterruptedException {
        Backoff backoff = cloud.consistency().start();
        while (true) {
            try {
                cloud.ask(
                        "DeleteSecurityGroup",
                        ec2 -> ec2.deleteSecurityGroup(request -> request.groupId(group.groupId())));
                return;
            } catch (Ec2ApiException refused) {
                if (refused.notFound()) {
                    return;
                }
                if (!refused.code().equals(IN_USE) || !backoff.awaitNext()) {
                    throw refused;
                }
            }
        }
    }

    /**
     * Deletes the shared groups of a topology. A shared group stays if a remaining host's group still refers to it, and
     * is deleted when that host is destroyed.
     */
    void removeShared(Ownership owner) throws RemoteException, InterruptedException {
        for (SecurityGroup group : shared(owner)) {
            // Check before the request: the group that blocks the deletion may be gone by the time the error arrives.
            boolean last = marked(owner).size() == shared(owner).size();
            try {
                remove(group);
            } catch (Ec2ApiException refused) {
                if (last || !refused.code().equals(IN_USE)) {
                    throw refused;
                }
            }
        }
    }

    private String ensure(String vpc, String name, Ec2Tags marks, String meaning)
            throws RemoteException, InterruptedException {
        Optional<String> there = find(vpc, name, marks);
        if (there.isPresent()) {
            return there.get();
        }
        try {
            return cloud.ask(
                    "CreateSecurityGroup",
                    ec2 -> ec2.createSecurityGroup(request -> request.vpcId(vpc)
                                    .groupName(name)
                                    .description(meaning)
                                    .tagSpecifications(TagSpecification.builder()
                                            .resourceType(ResourceType.SECURITY_GROUP)
                                            .tags(marks.with(Map.of(Ec2Tags.NAME, name))
                                                    .list())
                                            .build()))
                            .groupId());
        } catch (Ec2ApiException refused) {
            if (!refused.code().equals("InvalidGroup.Duplicate")) {
                throw refused;
            }
            return appearing(vpc, name, marks, refused);
        }
    }

    /**
     * Waits for a group that was just created by another thread, or by a request whose response was lost, and returns
     * its ID.
     */
    private String appearing(String vpc, String name, Ec2Tags marks, Ec2ApiException duplicate)
            throws RemoteException, InterruptedException {
        return cloud.consistency().poll(() -> find(vpc, name, marks)).orElseThrow(() -> duplicate);
    }

    private Optional<String> find(String vpc, String name, Ec2Tags marks) throws RemoteException, InterruptedException {
        Optional<SecurityGroup> group =
                list(filter("vpc-id", vpc), filter("group-name", name)).stream().findFirst();
        if (group.isPresent() && !marks(group.get()).marksTheSameAs(marks)) {
            throw new ForeignHost("A security group named " + name + " already exists in " + vpc + ", and " + marks(group.get()).whose() + ". Remove or rename it.");
        }
        return group.map(SecurityGroup::groupId);
    }

    private void set(String id, List<IngressRule> wanted) throws RemoteException, InterruptedException {
        List<IngressRule> there = rules(id);
        List<IngressRule> missing = absent(wanted, there);
        Backoff backoff = cloud.consistency().start();
        while (!missing.isEmpty() && !allow(id, missing, backoff)) {
            there = rules(id);
            missing = absent(wanted, there);
        }
        List<IngressRule> extra = absent(there, wanted).stream().filter(IngressRule::ours).toList();
        if (!extra.isEmpty()) {
            cloud.ask(
                    "RevokeSecurityGroupIngress",
                    ec2 -> ec2.revokeSecurityGroupIngress(request -> request.groupId(id)
                            .ipPermissions(extra.stream().map(IngressRule::permission).toList())));
        }
    }

    private List<IngressRule> rules(String id) throws RemoteException, InterruptedException {
        return cloud
                .askAboutNew(
                        "DescribeSecurityGroups",
                        ec2 -> ec2.describeSecurityGroups(request -> request.groupIds(id))
                                .securityGroups())
                .stream()
                .flatMap(group -> IngressRule.of(group).stream())
                .toList();
    }

    private static List<IngressRule> absent(List<IngressRule> wanted, List<IngressRule> there) {
        return wanted.stream()
                .filter(rule -> there.stream().noneMatch(rule::same))
                .toList();
    }

    /**
     * Authorizes the rules. AWS accepts all of them or none.
     *
     * @return false if some already exist, because of a lost response or another thread, and the caller should retry
     */
    private boolean allow(String id, List<IngressRule> rules, Backoff backoff) throws RemoteException, InterruptedException {
        try {
            cloud.askAboutNew(
                    "AuthorizeSecurityGroupIngress",
                    ec2 -> ec2.authorizeSecurityGroupIngress(request -> request.groupId(id)
                            .ipPermissions(rules.stream().map(IngressRule::permission).toList())));
            return true;
        } catch (Ec2ApiException refused) {
            if (refused.code().equals("InvalidPermission.Duplicate") && backoff.awaitNext()) {
                return false;
            }
            throw refused;
        }
    }

    private List<SecurityGroup> marked(Ownership owner) throws RemoteException, InterruptedException {
        return list(
                Ec2Tags.filter(Ownership.TOPOLOGY_LABEL, owner.topology()),
                Ec2Tags.filter(Ownership.LINEAGE_LABEL, owner.lineage()));
    }

    private List<SecurityGroup> list(Filter... filters) throws RemoteException, InterruptedException {
        return cloud.ask(
                "DescribeSecurityGroups",
                ec2 ->
                        ec2
                                .describeSecurityGroupsPaginator(request -> request.filters(filters))
                                .securityGroups()
                                .stream()
                                .toList());
    }

    private static Ec2Tags marks(SecurityGroup group) {
        return Ec2Tags.read(group.tags());
    }

    private static String sharedName(Ownership owner) {
        String lineage = owner.lineage();
        return "skep-" + nameable(owner.topology()) + "-"
                + nameable(lineage.substring(0, Math.min(SHORT, lineage.length())));
    }

    private static String nameable(String text) {
        return text.replaceAll("[^A-Za-z0-9._-]", "-");
    }

    private static Filter filter(String name, String value) {
        return Filter.builder().name(name).values(value).build();
    }
}
