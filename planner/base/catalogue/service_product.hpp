#pragma once
// Says which product of the catalogue a service runs. No other code compares the names of images with those of
// products.
#include <string>
#include <string_view>

#include "planner/base/catalogue/product.hpp"
#include "planner/base/model/service.hpp"

namespace planner::catalogue {

/// Returns the product that the label swarmplan.product names, or else the one that the image or the command shows.
/// Returns null if none does. The service may still run only a client from that image, which product_served in
/// served_product.hpp checks.
const Product* product_of(const model::Service& service);

/// Returns true if the service has a product with this role.
bool has_role(const model::Service& service, Role role);

/// Returns true for an image that serves WordPress. It is not a product: only the folder of its uploads is known.
bool is_wordpress(const model::Service& service);

/// Returns true for an application of the catalogue, and for WordPress.
bool is_known_application(const model::Service& service);

/// Returns true for a reverse proxy, such as Traefik or nginx, and for a tunnel.
bool is_proxy(const model::Service& service);

/// Returns true for a dashboard, an exporter, a log shipper, or a program that maintains the Swarm.
bool is_tool(const model::Service& service);

/// Guesses the tool on which a custom image is based: "prometheus" for acme/shop-prometheus and acme/prometheus-shop.
/// Returns an empty string if the name does not suggest a known tool.
std::string_view tool_built_into(const model::Service& service);

/// Returns the name of the product if it is a database, such as "PostgreSQL", and otherwise an empty string.
std::string_view database_in_image(const model::Service& service);

/// Returns the last part of the image's name. If the label swarmplan.product names a product that this does not show,
/// returns the name of that product's image.
std::string program_name(const model::Service& service);

/// Returns the tag of the image, unless only the label names the product: the tag is then the user's own version.
std::string release_tag(const model::Service& service);

/// Returns true for an image without an owner, which counts as official, and for one from a known publisher such as
/// Bitnami or a database vendor. Any other image may have its own settings built in.
bool is_public_image(const model::Service& service);

}  // namespace planner::catalogue
