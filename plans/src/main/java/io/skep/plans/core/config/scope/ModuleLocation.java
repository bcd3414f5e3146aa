package io.skep.plans.core.config.scope;

import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.resource.Address;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The position of a module instance in the module tree.
 *
 * @param path the address prefix of the instance; empty for the root module
 * @param folder its source directory, relative to the topology's; empty for the root module
 * @param folders the source directories of this module and its ancestors
 * @param caller the {@code module} block that calls it; empty for the root module
 * @param needs the dependencies that everything in it inherits from the {@code depends_on} and {@code for_each} of the
 *     enclosing module blocks
 */
public record ModuleLocation(
        String path, String folder, SortedSet<String> folders, Optional<Block> caller, SortedSet<Address> needs) {

    public static final ModuleLocation TOP = new ModuleLocation("", "", new TreeSet<>(), Optional.empty(), new TreeSet<>());

    public ModuleLocation {
        TreeSet<String> all = new TreeSet<>(folders);
        all.add(folder);
        folders = Collections.unmodifiableSortedSet(all);
        needs = Collections.unmodifiableSortedSet(new TreeSet<>(needs));
    }

    /** Returns the location of a child module. */
    public ModuleLocation inner(String innerPath, String innerFolder, Block block, SortedSet<Address> more) {
        TreeSet<Address> all = new TreeSet<>(needs);
        all.addAll(more);
        return new ModuleLocation(innerPath, innerFolder, folders, Optional.of(block), all);
    }

    /** Returns whether a directory is the source of this module or of one of its ancestors. */
    public boolean within(String other) {
        return folders.contains(other);
    }

    public boolean top() {
        return caller.isEmpty();
    }

    /** Returns a name qualified with this module's path, such as {@code module.shop.var.size}. */
    public String full(String name) {
        return path.isEmpty() ? name : path + "." + name;
    }
}
