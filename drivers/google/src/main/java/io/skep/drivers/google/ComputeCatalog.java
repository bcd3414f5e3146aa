package io.skep.drivers.google;

import com.google.cloud.compute.v1.Address;
import com.google.cloud.compute.v1.Image;
import com.google.cloud.compute.v1.MachineType;
import com.google.cloud.compute.v1.Network;
import com.google.cloud.compute.v1.Route;
import com.google.cloud.compute.v1.Router;
import com.google.cloud.compute.v1.Zone;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads the resources that an instance refers to. Images and networks may belong to another project. */
record ComputeCatalog(String project, GoogleApiConfig config, ComputeRequests requests) {

    List<String> listZones() throws RemoteException {
        return names("Listing the zones", () -> config.zones().list(project).iterateAll(), Zone::getName);
    }

    Optional<MachineType> findMachineType(String zone, String name) throws RemoteException {
        return requests.find(
                "Reading machine type " + name, () -> config.machineTypes().get(project, zone, name));
    }

    List<String> listMachineTypes(String zone) throws RemoteException {
        return names(
                "Listing the machine types",
                () -> config.machineTypes().list(project, zone).iterateAll(),
                MachineType::getName);
    }

    Optional<Image> findImage(String owner, String name) throws RemoteException {
        return requests.find("Reading image " + name, () -> config.images().get(owner, name));
    }

    Optional<Image> findNewestImage(String owner, String family) throws RemoteException {
        return requests.find(
                "Reading image family " + family, () -> config.images().getFromFamily(owner, family));
    }

    List<Image> listImages(String owner) throws RemoteException {
        return requests.list(
                "Listing the images of project " + owner,
                () -> config.images().list(owner).iterateAll());
    }

    List<String> listNetworks(String owner) throws RemoteException {
        return names(
                "Listing the networks of project " + owner,
                () -> config.networks().list(owner).iterateAll(),
                Network::getName);
    }

    List<Router> listRouters(String owner, String region) throws RemoteException {
        return requests.list(
                "Listing the Cloud Routers in " + region,
                () -> config.routers().list(owner, region).iterateAll());
    }

    List<Route> listRoutes(String owner) throws RemoteException {
        return requests.list(
                "Listing the routes of project " + owner,
                () -> config.routes().list(owner).iterateAll());
    }

    /** Returns the IP address that {@code external_address} means, which is an address or the name of a reserved one. */
    String resolveAddress(String zone, String nameOrAddress) throws RemoteException {
        if (!Character.isLetter(nameOrAddress.isEmpty() ? '0' : nameOrAddress.charAt(0))) {
            return nameOrAddress;
        }
        String region = GoogleSettings.region(zone);
        return requests.find(
                        "Reading address " + nameOrAddress,
                        () -> config.addresses().get(project, region, nameOrAddress))
                .map(Address::getAddress)
                .orElseThrow(() -> new UserError("external_address: " + region + " has no reserved address named \""
                        + nameOrAddress + "\". To list the addresses, run `gcloud compute addresses list --project "
                        + project + "`."));
    }

    private <T> List<String> names(String description, Supplier<Iterable<T>> request, Function<T, String> name)
            throws RemoteException {
        return requests.list(description, request).stream().map(name).toList();
    }
}
