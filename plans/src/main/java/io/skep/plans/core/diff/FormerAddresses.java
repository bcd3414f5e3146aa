package io.skep.plans.core.diff;

import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.Directives.FormerMove;
import io.skep.plans.core.config.Directives.Move;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Applies the {@code moved} blocks of a module to the objects of a module instance that is being removed.
 *
 * <p>Suppose that a module renames {@code volume.old} to {@code volume.data}, which sets {@code prevent_destroy}, and
 * the same edit drops {@code module.db["a"]}. No move takes place in the dropped instance, so its volume keeps the old
 * address. The renamed block must still decide whether that volume may be destroyed.
 */
public final class FormerAddresses {

    private FormerAddresses() {}

    /** Returns an address, and then those that its object would get if its module instance were still there. */
    public static List<Address> of(Address address, Directives directives) {
        List<Address> found = new ArrayList<>(List.of(address));
        // Modules that are moved into each other give ever longer addresses.
        int limit = directives.formerMoves().size() * (directives.moves().size() + 2);
        for (int index = 0; index < Math.min(found.size(), limit); index++) {
            Address current = found.get(index).withoutDeposedSuffix();
            List<Move> moves = new ArrayList<>();
            directives
                    .formerMoves()
                    .forEach(former -> inInstance(former, current).ifPresent(moves::add));
            // The ordinary moves have already been applied to the first address, which comes from the state.
            if (index > 0) {
                moves.addAll(directives.moves());
            }
            for (Move move : moves) {
                follow(move, current).filter(next -> !found.contains(next)).ifPresent(found::add);
            }
        }
        return found;
    }

    private static Optional<Move> inInstance(FormerMove former, Address resource) {
        if (!former.module().includes(resource)) {
            return Optional.empty();
        }
        String instance = resource.levels().stream()
                .limit(former.module().levels().size())
                .map(Address::toString)
                .collect(Collectors.joining("."));
        Move move = former.move();
        return Optional.of(new Move(inside(instance, move.from()), inside(instance, move.to()), move.location()));
    }

    private static Address inside(String module, Address relative) {
        return relative.withModule(relative.module().isEmpty() ? module : module + "." + relative.module());
    }

    private static Optional<Address> follow(Move move, Address address) {
        if (move.from().isModule()) {
            return address.afterModuleMove(move.from(), move.to());
        } else if (move.from().equals(address)) {
            return Optional.of(move.to());
        }
        return Optional.of(move.to().keyed(address.key()))
                .filter(_ -> move.from().equals(address.block()));
    }
}
