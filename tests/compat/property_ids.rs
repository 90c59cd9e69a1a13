//! Properties keep the ids and names by which programs know them, whatever readers see.

use splitbrain::catalog;

#[test]
fn released_ids_are_exported_and_released_names_are_accepted() {
    for line in include_str!("properties.txt").lines().filter(|line| !line.starts_with('#')) {
        let (protocol, id) = line.split_once(' ').expect(line);
        let player = catalog::open(&catalog::built_in(protocol).expect(line)).expect(line);
        let cluster = player.cluster();
        let name = id.split(" — ").next().expect(line);
        let index = cluster.find_property(name).expect(line);
        assert_eq!(cluster.property_id(index), id);
        assert_eq!(cluster.find_property(id), Some(index), "{line}");
        assert_eq!(player.property_id(index), id);
        assert_eq!([name, id].map(|text| player.find_property(text)), [Some(index); 2], "{line}");
        assert!(cluster.properties[index].is_called(&name.to_lowercase()), "{line}");
    }
}
