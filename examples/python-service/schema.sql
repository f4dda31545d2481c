create table settings (key text primary key, value integer not null);
