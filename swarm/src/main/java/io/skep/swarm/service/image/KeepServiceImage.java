package io.skep.swarm.service.image;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.warning.ProgressWarnings;
import io.skep.swarm.engineapi.document.ErrorText;
import io.skep.swarm.engineapi.document.ObjectStep;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Makes the nodes keep the new image of a service with {@code keep_image}. It follows the rollout, because until then the swarm may
 * go back to the old image. A failure only warns, because the release is out. The next apply tries again.
 *
 * @param spec the {@code node_images} resources that list the service
 */
public record KeepServiceImage(Address address, Entries spec) implements ObjectStep, Step.Interruptible, Step.Removal {

    /** Matches the attributes of a service that decide which image a node needs. */
    private static final Pattern DECISIVE = Pattern.compile("(image|platforms|constraints)(\\[.*)?");

    /** Returns whether a change of a service may give a node another image to keep. */
    static boolean follows(Change change) {
        return (change instanceof Change.Update update && !update.differences().isEmpty())
                ? update.differences().stream().map(Difference::path).anyMatch(DECISIVE.asMatchPredicate())
                : change.builds();
    }

    /** Returns the step for a service that needs it. */
    public static List<Step> plan(Address service, PlanContext context) {
        List<String> nodes = follows(context.change(service))
                ? context.addresses(Kinds.NODE_IMAGES).stream()
                        .filter(node -> context.spec(node)
                                .map(KeptServices::of)
                                .filter(kept -> kept.services().containsKey(service.toString()))
                                .isPresent())
                        .map(Address::toString)
                        .toList()
                : List.of();
        return nodes.isEmpty()
                ? List.of()
                : List.of(new KeepServiceImage(service, Entries.NONE.with("nodes", Values.texts(nodes))));
    }

    List<Address> nodes() {
        return Values.textsOf(spec, "nodes").stream().map(Address::parse).toList();
    }

    @Override
    public String title() {
        return "Keep the image of service " + dockerName() + " on its nodes";
    }

    @Override
    public Entries run(ApplyContext context) throws InterruptedException {
        List<Address> answering = nodes().stream()
                .filter(node -> !context.reachability(node.host()).isSilent()
                        && !context.outputs(node.node()).equals(Entries.NONE))
                .toList();
        FanOut.map(answering, context.parallelism(), node -> keepOn(context, node)).stream()
                .flatMap(List::stream)
                .forEach(failure -> context.warnNow(ProgressWarnings.IMAGE_UNAVAILABLE, ErrorText.of(failure)));
        return Entries.NONE;
    }

    private List<RemoteException> keepOn(ApplyContext context, Address node) throws InterruptedException {
        try {
            KeptServices kept = KeptServices.of(context.resolve(context.plannedSpec(node)));
            return kept.services().containsKey(address.toString())
                    ? kept.keep(context, node, List.of(address))
                    : List.of();
        } catch (RemoteException e) {
            return List.of(e);
        }
    }
}
