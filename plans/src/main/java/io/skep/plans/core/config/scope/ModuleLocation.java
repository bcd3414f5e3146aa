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
 * @param directory its source directory, relative to the topology's; empty for the root module
 * @param ancestorDirectories the source directories of this module and its ancestors
 * @param caller the {@code module} block that calls it; empty for the root module
 * @param dependencies the dependencies that everything in it inherits from the {@code depends_on} and {@code for_each} of the
 *     enclosing module blocks
 * @param explicit those that come from {@code depends_on}
 */
public record ModuleLocation(
        String path,
        String directory,
        SortedSet<String> ancestorDirectories,
        Optional<Block> caller,
        SortedSet<Address> dependencies,
        SortedSet<Address> explicit) {

    public static final ModuleLocation ROOT =
            new ModuleLocation("", "", new TreeSet<>(), Optional.empty(), new TreeSet<>(), new TreeSet<>());

    public ModuleLocation {
        TreeSet<String> merged = new TreeSet<>(ancestorDirectories);
        merged.add(directory);
        ancestorDirectories = Collections.unmodifiableSortedSet(merged);
        dependencies = Collections.unmodifiableSortedSet(new TreeSet<>(dependencies));
    }

    /** Returns the location of a child module, given its explicit dependencies, the inherited ones too, and those of its instances. */
    public ModuleLocation child(
            String childPath,
            String childDirectory,
            Block block,
            SortedSet<Address> listed,
            SortedSet<Address> repetition) {
        TreeSet<Address> merged = new TreeSet<>(dependencies);
        merged.addAll(listed);
        merged.addAll(repetition);
        return new ModuleLocation(childPath, childDirectory, ancestorDirectories, Optional.of(block), merged, listed);
    }

    /** Returns whether a directory is the source of this module or of one of its ancestors. */
    public boolean isOwnOrAncestorDirectory(String candidate) {
        return ancestorDirectories.contains(candidate);
    }

    /** Returns the address of a declaration in this module. */
    public Address address(String kind, String name) {
        return Address.of(kind, name).withModule(path);
    }

    public boolean isRoot() {
        return caller.isEmpty();
    }

    /** Returns a name qualified with this module's path, such as {@code module.shop.var.size}. */
    public String qualify(String name) {
        return path.isEmpty() ? name : path + "." + name;
    }
}
